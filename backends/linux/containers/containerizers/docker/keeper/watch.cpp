#include "backends/linux/containers/containerizers/docker/keeper/watch.hpp"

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

Watch::Watch(DockerEngine& engine, Launched container, const init::OutputWriters& to)
    : engine_(engine),
      id_(std::move(container.id)),
      process_(open_process(container.pid, id_)),
      output_(std::move(container.output)),
      streams_(container.terminal, to),
      stop_signal_(signal_named(container.stop_signal).value_or(SIGTERM)),
      shell_(ProcessFamily{container.pid, id_,
                           engine.with({kSignalWait, engine.wait_limit().cancel})}),
      hidden_(process_.get() < 0) {}

Watch::End Watch::run(const sigset_t& signals, init::AgentWatch agent, const init::Output& files) {
  const Descriptor asked(signalfd(-1, &signals, SFD_CLOEXEC));
  wait_for_exit();
  while ((!ended_ || output_) && Clock::now() < deadline_) {
    limit_wait();
    const timespec pause = grace_.pause(std::min(agent.pause(), files.pause()));
    const auto span = std::chrono::seconds(pause.tv_sec) + std::chrono::nanoseconds(pause.tv_nsec);
    serve_calls(std::min(Clock::now() + span, deadline_), asked.get());
    siginfo_t signal{};
    const timespec at_once{};
    while (sigtimedwait(&signals, &signal, &at_once) > 0) hear(signal);
    if (grace_.expired() || (!forced_ && agent.expired())) kill(true);
    files.shorten();
  }
  streams_.tell_loss();
  return end_;
}

void Watch::limit_wait() {
  const bool gone = dead_ || ended_;
  if (!gone && !forced_ && !hidden_) return;
  deadline_ = std::min(deadline_, Clock::now() + (gone && forced_ ? kAfterKill : timeout()));
}

std::chrono::nanoseconds Watch::timeout() const {
  return std::chrono::nanoseconds(engine_.wait_limit().timeout.ns);
}

void Watch::wait_for_exit() {
  exit_ = begin("POST", "/wait");
  if (hidden_) retry_ = Clock::now() + timeout() / 4;
}

// Begins a request about this container. Returns nullopt if the Docker engine cannot be reached.
std::optional<HttpCall> Watch::begin(const char* method, const std::string& what) {
  auto call = engine_.begin(method, "/containers/" + id_ + what);
  if (!call) return std::nullopt;
  return *std::move(call);
}

// Waits until a signal arrives, the container's first process ends, a request makes progress, or
// `until` is reached. Then advances all open requests.
void Watch::serve_calls(Clock::time_point until, int signals) {
  std::vector<pollfd> all{
      {process_.get(), POLLIN, 0}, {signals, POLLIN, 0}, {shell_.descriptor(), POLLIN, 0}};
  const auto add = [&all](const HttpCall& call) {
    all.push_back({call.descriptor(), call.events(), 0});
  };
  for (const auto* const call : {&output_, &exit_, &state_}) {
    if (*call) add(**call);
  }
  for (const HttpCall& call : kills_) add(call);
  if (!ended_ && (!exit_ || hidden_) && !state_) until = std::min(until, retry_);
  const auto left = std::max(until - Clock::now(), Clock::duration());
  poll(all.data(), all.size(),
       static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(left).count()));
  if (all.front().revents != 0) {
    dead_ = true;
    process_ = Descriptor();
  }
  if (all[2].revents != 0 && shell_.is_over()) signal_first(true);
  std::erase_if(kills_, [](HttpCall& call) { return !call.send_and_receive() || call.done(); });
  copy_output();
  read_exit();
  if (hidden_ && Clock::now() >= retry_) exit_.reset();
  if (!ended_ && !exit_) find_again();
}

void Watch::copy_output() {
  if (!output_) return;
  const bool open = output_->send_and_receive().has_value() && !output_->done();
  const std::string part = output_->take();
  // With any other status, the body is an error message and not the container's output.
  if (output_->status() / 100 == 2) streams_.write(part);
  if (!open) output_.reset();
}

void Watch::read_exit() {
  const auto answer = answer_of(exit_);
  if (!answer || !answer->value("Error.Message").empty()) return;
  end_.code = code_in(answer->value("StatusCode"));
  ended_ = end_.code.has_value();
}

// Asks the Docker engine for the container's state. This is needed when the engine has closed the
// connection, has answered without an exit code, or must confirm that a container with an invisible
// first process is still running.
void Watch::find_again() {
  if (lost_.empty()) lost_ = engine_time();
  if (!state_ && Clock::now() >= retry_) {
    retry_ = Clock::now() + kRetry;
    state_ = begin("GET", "/json");
  }
  const auto state = answer_of(state_);
  if (!state) return;
  const std::string running = state->value("State.Running");
  ended_ = state->status == 404 || running == "false";
  if (running.empty()) return;
  if (!output_) {
    const std::string follow = ended_ ? "" : "follow=1&";
    output_ = begin("GET", "/logs?" + follow + "stdout=1&stderr=1&since=" + lost_);
    streams_.restart();  // An incomplete frame of the old stream is lost.
  }
  if (ended_) {
    end_.code = code_in(state->value("State.ExitCode"));
    end_.engine_was_away = true;
    return;
  }
  lost_.clear();
  if (hidden_ && !forced_) deadline_ = Clock::time_point::max();
  wait_for_exit();
  if (end_.killed) kill(forced_);  // Repeat the kill, because the engine may not have received it.
}

void Watch::hear(const siginfo_t& asked) {
  if (asked.si_signo == SIGTERM) grace_.begin(asked);
  // Ignore a repeated stop request from a restarted agent, because many programs treat a second
  // signal as an order to exit at once.
  if (asked.si_signo == SIGTERM && end_.killed && asked.si_code == SI_QUEUE) return;
  if (asked.si_signo != SIGCHLD) kill(asked.si_signo == SIGQUIT);
}

// Kills the container if `now` is true. Otherwise asks it to stop, with the stop signal of its
// image.
void Watch::kill(bool now) {
  forced_ = forced_ || now;
  if (ended_) return;
  end_.killed = true;
  if (now) return signal_first(true);
  signaled_ = signaled_ || shell_.send(stop_signal_);
  if (!signaled_) return signal_first(false);
  if (shell_.is_over()) signal_first(true);
}

void Watch::signal_first(bool now) {
  // The huge timeout makes the engine wait longer than the grace period, because this process kills
  // the container itself when the grace period ends.
  auto call = begin("POST", now ? "/kill" : "/stop?t=2147483");
  // Also signal the process directly, because the engine may hang or be down. When the first
  // process of a container ends, all its other processes are killed.
  if (now || !call) signal_process(process_, now ? SIGKILL : stop_signal_);
  if (call) kills_.push_back(*std::move(call));
}

}  // namespace meseta::docker
