#include "harness/front/real_executors.hpp"

#include <sys/wait.h>

#include <filesystem>
#include <optional>
#include <utility>
#include <variant>

#include "api/command.hpp"
#include "api/container.hpp"
#include "api/executor.hpp"
#include "api/record_io.hpp"
#include "api/v0/executor.hpp"
#include "backends/linux/containers/containerizers/fetch_command.hpp"
#include "backends/linux/containers/launcher/task_report.hpp"
#include "backends/linux/containers/launcher/task_variables.hpp"
#include "backends/linux/io/net/media_types.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "engine/agent/options.hpp"
#include "engine/base/try.hpp"
#include "engine/event/kind.hpp"
#include "harness/tasks/addresses.hpp"

namespace meseta::harness {

namespace {

Result<ProgramStarter::Command> executor_command(RunTask run, const std::string& endpoint,
                                                 Duration recovery_timeout) {
  auto command = api::command_of(*run.task);
  if (!api::container_of(*run.task).image.empty() || !command || !command->secrets.empty())
    return refuse("a simulated agent cannot run an executor that has an image or secrets");
  TaskInfo process = *run.task;
  // Use the default grace period, because the executor runs in real time.
  process.kill_grace = AgentOptions().executor_shutdown_grace;
  run.task = make_ref(std::move(process));

  ProgramStarter::Command to_start{
      .program = command->program.empty() ? command->argv.front() : command->program,
      .arguments = command->argv,
      .variables = task_variables(sandbox_location("", run), *run.task, std::nullopt)};
  // Keep the PATH of this process, because a developer's framework is rarely installed in the
  // standard folders.
  std::erase_if(to_start.variables,
                [](const std::string& one) { return one.starts_with("PATH="); });
  to_start.variables.insert(
      to_start.variables.end(),
      {"MESOS_AGENT_ENDPOINT=" + endpoint, "MESOS_SLAVE_PID=slave(1)@" + endpoint,
       "MESOS_EXECUTOR_AUTHENTICATION_TOKEN=simulated"});
  add_executor_variables(run, recovery_timeout, to_start.variables);
  to_start.variables.insert(to_start.variables.end(), command->environment.begin(),
                            command->environment.end());
  if (command->files.empty()) return to_start;

  std::error_code error;
  const auto programs = std::filesystem::read_symlink("/proc/self/exe", error).remove_filename();
  to_start.arguments = fetch_command(programs, command->files, {.fetch_cache_bytes_max = 0}, {});
  to_start.arguments.insert(to_start.arguments.end(), {"--", to_start.program});
  to_start.arguments.insert(to_start.arguments.end(), command->argv.begin() + 1,
                            command->argv.end());
  to_start.program = to_start.arguments.front();
  return to_start;
}

}  // namespace

class RealExecutors::Relay final : public Component {
 public:
  Relay(RealExecutors& all, RunTask run, std::uint32_t agent, Machines& host)
      : all_(all),
        world_(all.options_.world),
        port_(all.options_.port),
        host_(host),
        run_(std::move(run)),
        agent_(agent),
        node_(world_.loop().add(*this)) {}

  void handle(const Event& event, Time /*now*/, Outbox& out) override {
    if (event.body.is<SessionOpened>()) return attach_agent(event.as<SessionOpened>().peer);
    if (event.body.is<TaskEnded>() && event.as<TaskEnded>().task == run_.task->name)
      return remove_self();
    if (!session_.valid() || event.session != session_) return;
    if (event.body.is<LaunchTasks>()) {
      for (const Ref<TaskInfo>& task : event.as<LaunchTasks>().tasks)
        out.launch({.framework = run_.framework, .task = task});
    }
    const std::string text =
        api::write_executor_event(event.body, encoding_, "executor-" + std::to_string(node_.value));
    if (!text.empty()) port_.write(stream_, api::with_size_line(text));
  }

  void subscribe(SubscribeExecutor call, AgentPort::Exchange exchange, api::Encoding encoding) {
    end_session();
    port_.begin_stream(exchange,
                       {.headers = {{"Content-Type", std::string(media_type(encoding))}}});
    stream_ = exchange;
    encoding_ = encoding;
    session_ = world_.loop().new_session(node_, agent_node_);
    for (ExecutorUpdate& update : call.updates) note(update);
    deliver(std::move(call));
  }

  // Forwards the executor's call to the agent. Returns false if the executor is not subscribed.
  bool forward(api::ExecutorCall call) {
    if (!session_.valid()) return false;
    if (auto* const update = std::get_if<ExecutorUpdate>(&call.content)) {
      note(*update);
      deliver(std::move(*update));
    } else if (auto* const message = std::get_if<MessageToFramework>(&call.content)) {
      deliver(std::move(*message));
    }
    return true;
  }

  void end_session() {
    if (!session_.valid()) return;
    port_.close(std::exchange(stream_, 0));
    world_.loop().post(agent_node_, SessionClosed{node_, std::exchange(session_, {})},
                       world_.now());
  }

  void lose_agent() {
    end_session();
    agent_node_ = {};
  }

  void end(const ContainerEnd& how) {
    program_.reset();
    world_.after({}, [&host = host_, node = node_, id = TaskId{run_.framework, run_.task->name},
                      how] { host.executor_has_ended(node, id, how); });
  }

  void poll_exit() {
    const auto status = program_ ? program_->take_exit() : std::nullopt;
    if (!status) return;
    using How = ContainerEnd::How;
    end(WIFSIGNALED(*status) ? ContainerEnd{.how = How::Signaled, .code = WTERMSIG(*status)}
                             : ContainerEnd{.how = How::Exited, .code = WEXITSTATUS(*status)});
  }

  [[nodiscard]] NodeId node() const { return node_; }
  [[nodiscard]] bool runs_on(std::uint32_t agent) const { return program_ && agent_ == agent; }
  [[nodiscard]] bool is_sender_of(const api::ExecutorCall& call) const {
    return call.framework == run_.framework && call.executor == run_.task->executor->name;
  }
  [[nodiscard]] bool has_agent() const { return agent_node_.valid(); }
  [[nodiscard]] AgentPort::Exchange stream() const { return stream_; }

 private:
  void attach_agent(NodeId agent) {
    agent_node_ = agent;
    if (std::exchange(was_started_, true)) return;
    if (const auto started = start(); !started)
      end({.how = ContainerEnd::How::Unlaunchable, .message = started.error().message});
  }

  Result<void> start() {
    if (all_.running_.size() > kRunningMax) {
      return refuse("a simulated cluster runs at most " + std::to_string(kRunningMax) +
                    " real executors");
    }
    const auto command = executor_command(
        run_, agent_address(agent_) + ":" + std::to_string(all_.options_.port_number),
        world_.launcher().recovery_timeout());
    TRY(command);
    auto program = all_.options_.starter.start(*command);
    TRY(program);
    program_ = *std::move(program);
    return {};
  }

  void remove_self() {
    end_session();
    program_.reset();
    world_.after({}, [&all = all_, node = node_] {
      all.options_.world.loop().remove(node);
      all.running_.erase(node);
    });
  }

  void note(ExecutorUpdate& update) {
    if (update.timestamp == Time{}) update.timestamp = world_.now();
    host_.task_has_reached(node_, {run_.framework, update.task}, update.state);
  }

  template <class Message>
  void deliver(Message message) {
    Loop& loop = world_.loop();
    loop.deliver(agent_node_, session_, loop.dispatcher().bodies().make(std::move(message)),
                 world_.now());
  }

  RealExecutors& all_;
  LiveWorld& world_;
  AgentPort& port_;
  Machines& host_;
  RunTask run_;
  std::uint32_t agent_;
  NodeId node_;
  // The agent's node. It is invalid until the agent is ready for this executor.
  NodeId agent_node_;
  std::optional<StartedProgram> program_;
  // The session with the agent. It is valid only while the executor has an open stream.
  SessionId session_;
  AgentPort::Exchange stream_ = 0;
  api::Encoding encoding_ = api::Encoding::Json;
  bool was_started_ = false;
};

RealExecutors::RealExecutors(const Options& options) : options_(options) {}

RealExecutors::~RealExecutors() = default;

NodeId RealExecutors::begin(const RunTask& run, std::uint32_t agent, Machines& host) {
  auto relay = std::make_unique<Relay>(*this, run, agent, host);
  const NodeId node = relay->node();
  nodes_.insert(node);
  running_.emplace(node, std::move(relay));
  return node;
}

void RealExecutors::lose_agent(NodeId node) {
  if (running_.contains(node)) running_.at(node)->lose_agent();
}

RealExecutors::Relay* RealExecutors::find(const std::function<bool(const Relay&)>& wanted) const {
  for (const auto& [node, relay] : running_) {
    if (wanted(*relay)) return relay.get();
  }
  return nullptr;
}

void RealExecutors::serve(std::uint32_t agent, AgentPort::Exchange exchange,
                          const HttpRequest& request) {
  const auto answer = [&](HttpResponse response) {
    options_.port.answer(exchange, std::move(response));
  };
  if (request.method != "POST") return answer(wrong_method(request, "POST"));
  const auto encoding = encoding_of(request);
  if (!encoding) return answer(encoding.error());
  auto call = api::read_executor_call(request.body, *encoding);
  if (!call) return answer(refused(400, call.error().message));
  Relay* const caller =
      find([&](const Relay& one) { return one.runs_on(agent) && one.is_sender_of(*call); });
  if (caller == nullptr)
    return answer(refused(400, "Unknown executor: this agent runs no executor with these ids"));
  if (!caller->has_agent()) return answer(refused(503, "The agent has not recovered yet"));
  auto* const subscription = std::get_if<SubscribeExecutor>(&call->content);
  if (subscription == nullptr) {
    return answer(caller->forward(*std::move(call))
                      ? HttpResponse{.status = 202}
                      : refused(403, "The executor is not subscribed"));
  }
  const auto wanted = accepted_encoding(request.header_list("Accept"));
  if (wanted) return caller->subscribe(std::move(*subscription), exchange, *wanted);
  answer(
      refused(406, "The Accept header allows neither application/json nor application/x-protobuf"));
}

void RealExecutors::on_stream_closed(AgentPort::Exchange stream) {
  if (Relay* const relay = find([&](const Relay& one) { return one.stream() == stream; }))
    relay->end_session();
}

void RealExecutors::refuse_v0(std::uint32_t agent, std::string_view name, std::string_view body) {
  const auto message = api::v0::read_from_executor(name, body, {});
  if (!message || message->kind != api::v0::FromExecutor::Kind::Register) return;
  const auto& ids = std::get<SubscribeExecutor>(message->call.content);
  Relay* const relay = find([&](const Relay& one) {
    return one.runs_on(agent) && one.is_sender_of({ids.framework, ids.executor});
  });
  if (relay == nullptr) return;
  relay->end({.how = ContainerEnd::How::Unlaunchable,
              .message = "the executor uses the v0 protocol, which simulated agents do not "
                         "support; remove real_executors"});
}

void RealExecutors::poll_exits() {
  for (const auto& [node, relay] : running_) relay->poll_exit();
}

}  // namespace meseta::harness
