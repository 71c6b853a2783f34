#include "backends/linux/containers/containerizers/docker/keeper/container_supervisor.hpp"

#include <poll.h>
#include <sys/signalfd.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/keeper/outside_stop.hpp"
#include "backends/linux/io/os/signal_name.hpp"

namespace meseta::docker {

namespace {

constexpr std::chrono::milliseconds kRetry{200};
// How long to wait for the container's last output after SIGKILL. The agent waits a little longer
// before it kills this process.
constexpr std::chrono::seconds kAfterKill{2};
// How long to wait for the Docker engine to deliver signals that this process is not permitted to
// send. No output is copied during that time.
constexpr Duration kSignalWait = seconds(10);

// Parses an exit code from the Docker engine. Returns nullopt if `text` is empty or negative, which
// means that the engine does not know the code.
std::optional<int> code_in(const std::string& text) {
  if (text.empty() || text.starts_with('-')) return std::nullopt;
  return std::atoi(text.c_str());
}

// Advances `call`, and returns its answer once that is complete. `call` is reset when the answer is
// complete or the connection breaks.
std::optional<DockerEngine::Answer> answer_of(std::optional<HttpCall>& call) {
  if (call && !call->send_and_receive()) call.reset();
  if (!call || !call->done()) return std::nullopt;
  DockerEngine::Answer answer{call->status(), call->take()};
  call.reset();
  return answer;
}

}  // namespace

ContainerSupervisor::ContainerSupervisor(DockerEngine& engine, Launched container,
                                         const init::OutputWriters& to)
    : engine_(engine),
      id_(std::move(container.id)),
      process_(open_process(container.pid, id_)),
      output_call_(std::move(container.output)),
      streams_(container.terminal, to),
      stop_signal_(signal_named(container.stop_signal).value_or(SIGTERM)),
      shell_(ProcessFamily{container.pid, id_,
                           engine.with_wait_limit({kSignalWait, engine.wait_limit().cancel})}),
      process_not_found_(process_.get() < 0) {}

ContainerSupervisor::End ContainerSupervisor::run(const sigset_t& signals, init::AgentWatch agent,
                                                  const init::Output& files) {
  const Descriptor asked(signalfd(-1, &signals, SFD_CLOEXEC));
  wait_for_exit();
  while ((!ended_ || output_call_) && Clock::now() < deadline_) {
    update_deadline();
    const timespec pause = grace_.time_left(std::min(agent.poll_seconds(), files.poll_seconds()));
    const auto span = std::chrono::seconds(pause.tv_sec) + std::chrono::nanoseconds(pause.tv_nsec);
    poll_calls(std::min(Clock::now() + span, deadline_), asked.get());
    siginfo_t signal{};
    const timespec at_once{};
    while (sigtimedwait(&signals, &signal, &at_once) > 0) on_signal(signal);
    if (grace_.expired() || (!forced_ && agent.expired())) kill(true);
    files.shorten();
  }
  streams_.report_dropped();
  return end_;
}

void ContainerSupervisor::update_deadline() {
  const bool gone = dead_ || ended_;
  if (!gone && !forced_ && !process_not_found_) return;
  deadline_ = std::min(deadline_, Clock::now() + (gone && forced_ ? kAfterKill : timeout()));
}

std::chrono::nanoseconds ContainerSupervisor::timeout() const {
  return std::chrono::nanoseconds(engine_.wait_limit().timeout.ns);
}

void ContainerSupervisor::wait_for_exit() {
  exit_call_ = begin("POST", "/wait");
  if (process_not_found_) retry_at_ = Clock::now() + timeout() / 4;
}

// Begins a request about this container. Returns nullopt if the Docker engine cannot be reached.
std::optional<HttpCall> ContainerSupervisor::begin(const char* method, const std::string& what) {
  auto call = engine_.begin(method, "/containers/" + id_ + what);
  if (!call) return std::nullopt;
  return *std::move(call);
}

// Waits until a signal arrives, the container's first process ends, a request makes progress, or
// `until` is reached. Then advances all open requests.
void ContainerSupervisor::poll_calls(Clock::time_point until, int signals) {
  std::vector<pollfd> all{
      {process_.get(), POLLIN, 0}, {signals, POLLIN, 0}, {shell_.descriptor(), POLLIN, 0}};
  const auto add = [&all](const HttpCall& call) {
    all.push_back({call.descriptor(), call.events(), 0});
  };
  for (const auto* const call : {&output_call_, &exit_call_, &state_call_}) {
    if (*call) add(**call);
  }
  for (const HttpCall& call : kills_) add(call);
  if (!ended_ && (!exit_call_ || process_not_found_) && !state_call_)
    until = std::min(until, retry_at_);
  const auto left = std::max(until - Clock::now(), Clock::duration());
  poll(all.data(), all.size(),
       static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(left).count()));
  if (all.front().revents != 0) {
    dead_ = true;
    process_ = Descriptor();
  }
  if (all[2].revents != 0 && shell_.can_kill_shell()) signal_first(true);
  std::erase_if(kills_, [](HttpCall& call) { return !call.send_and_receive() || call.done(); });
  copy_output();
  read_exit();
  if (process_not_found_ && Clock::now() >= retry_at_) exit_call_.reset();
  if (!ended_ && !exit_call_) poll_state();
}

void ContainerSupervisor::copy_output() {
  if (!output_call_) return;
  const bool open = output_call_->send_and_receive().has_value() && !output_call_->done();
  const std::string part = output_call_->take();
  // With any other status, the body is an error message and not the container's output.
  if (output_call_->status() / 100 == 2) streams_.write(part);
  if (!open) output_call_.reset();
}

void ContainerSupervisor::read_exit() {
  const auto answer = answer_of(exit_call_);
  if (!answer || !answer->value("Error.Message").empty()) return;
  end_.code = code_in(answer->value("StatusCode"));
  ended_ = end_.code.has_value();
}

// Asks the Docker engine for the container's state. This is needed when the engine has closed the
// connection, has answered without an exit code, or must confirm that a container with an invisible
// first process is still running.
void ContainerSupervisor::poll_state() {
  if (lost_at_.empty()) lost_at_ = engine_time();
  if (!state_call_ && Clock::now() >= retry_at_) {
    retry_at_ = Clock::now() + kRetry;
    state_call_ = begin("GET", "/json");
  }
  const auto state = answer_of(state_call_);
  if (!state) return;
  const std::string running = state->value("State.Running");
  ended_ = state->status == 404 || running == "false";
  if (running.empty()) return;
  if (!output_call_) {
    const std::string follow = ended_ ? "" : "follow=1&";
    output_call_ = begin("GET", "/logs?" + follow + "stdout=1&stderr=1&since=" + lost_at_);
    streams_.restart();  // An incomplete frame of the old stream is lost.
  }
  if (ended_) {
    end_.code = code_in(state->value("State.ExitCode"));
    end_.engine_was_lost = true;
    return;
  }
  lost_at_.clear();
  if (process_not_found_ && !forced_) deadline_ = Clock::time_point::max();
  wait_for_exit();
  if (end_.killed) kill(forced_);  // Repeat the kill, because the engine may not have received it.
}

void ContainerSupervisor::on_signal(const siginfo_t& asked) {
  if (asked.si_signo == SIGTERM) grace_.begin(asked);
  // Ignore a repeated stop request from a restarted agent, because many programs treat a second
  // signal as an order to exit at once.
  if (asked.si_signo == SIGTERM && end_.killed && asked.si_code == SI_QUEUE) return;
  if (asked.si_signo != SIGCHLD) kill(asked.si_signo == SIGQUIT);
}

// Kills the container if `now` is true. Otherwise asks it to stop, with the stop signal of its
// image.
void ContainerSupervisor::kill(bool now) {
  forced_ = forced_ || now;
  if (ended_) return;
  end_.killed = true;
  if (now) return signal_first(true);
  signaled_ = signaled_ || shell_.send(stop_signal_);
  if (!signaled_) return signal_first(false);
  if (shell_.can_kill_shell()) signal_first(true);
}

void ContainerSupervisor::signal_first(bool now) {
  // The huge timeout makes the engine wait longer than the grace period, because this process kills
  // the container itself when the grace period ends.
  auto call = begin("POST", now ? "/kill" : "/stop?t=2147483");
  // Also signal the process directly, because the engine may hang or be down. When the first
  // process of a container ends, all its other processes are killed.
  if (now || !call) signal_process(process_, now ? SIGKILL : stop_signal_);
  if (call) kills_.push_back(*std::move(call));
}

}  // namespace meseta::docker
