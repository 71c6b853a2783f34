// `meseta exec` runs a command in the container of a task, through a session on the task's agent.
#include <sys/wait.h>

#include <cstdio>
#include <cstdlib>
#include <map>
#include <thread>
#include <utility>

#include "api/agent_client.hpp"
#include "api/record_io.hpp"
#include "backends/linux/io/net/media_types.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/services/exec_input.hpp"
#include "cli/linux/services/named_service.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/service_tasks.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "text/raw_terminal.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

// If a signal ends the command, the exit status is this value plus the signal number, as in a
// shell.
constexpr int kSignalStatusBase = 128;

CommandLine exec_line() {
  return {.command = "exec",
          .argument = "TASK",
          .summary = "Run a command in the container of a running task.",
          .about =
              "The command shares the task's files, network, limits and environment. It is stopped "
              "when `meseta exec` or the task ends. The exit status is that of the command, or 128 "
              "plus the signal that ended it. TASK can also be a service name, which selects one "
              "of its instances, or SERVICE.NAME, which selects a sidecar. If several frameworks "
              "run a task with this id, choose one with --namespace or --framework.",
          .flags = {{.name = "interactive",
                     .help = "Pass the standard input on to the command.",
                     .letter = "i"},
                    {.name = "tty", .help = "Give the command a terminal.", .letter = "t"},
                    {.name = "user",
                     .value = "NAME",
                     .help = "User to run the command as.",
                     .standard = "the task's user"},
                    namespace_flag(),
                    framework_flag()},
          .takes_command = true};
}

// Returns an error that quotes the first line of the agent's response.
std::unexpected<Refusal> agent_refusal(const std::string& body) {
  return refuse("the task's agent: " + without_controls(body.substr(0, body.find('\n'))));
}

struct ExecSession {
  HttpClient agent;
  api::ContainerPath container;

  [[nodiscard]] static HttpRequest call(std::string body) {
    const std::string type(media_type(api::Encoding::Protobuf));
    return {.method = "POST",
            .path = "/api/v1",
            .headers = {{"Content-Type", type}, {"Accept", type}},
            .body = std::move(body)};
  }

  [[nodiscard]] HttpRequest input_call() const {
    HttpRequest request = call(api::with_size_line(api::first_input_record(container)));
    request.headers = {{"Content-Type", api::kRecordIoType},
                       {"Message-Content-Type", std::string(media_type(api::Encoding::Protobuf))}};
    return request;
  }

  [[nodiscard]] Result<std::string> ask(const HttpRequest& request) const {
    auto answer = agent.ask(request);
    if (!answer) return agent_refusal(answer.error().message);
    if (answer->status != 200) return agent_refusal(answer->body);
    return std::move(answer->body);
  }

  // Streams `input` to the command. Errors are ignored, because they mean either that the output
  // stream fails too or that the command has ended.
  void send_input(ExecInput& input) const {
    const HttpRequest request = input_call();
    std::string first = request.body;
    static_cast<void>(agent.upload(request, [&] {
      if (!first.empty()) return std::exchange(first, {});
      const auto io = input.next();
      return io ? api::with_size_line(api::input_record(*io)) : "";
    }));
  }
};

// Returns the task in which to run the command. If the argument names a service, this is its oldest
// healthy instance, or any running instance if none is healthy.
Result<KnownTask> task_to_enter(MasterQuery& master, const Flags& flags) {
  const std::string& name = flags.argument();
  const auto framework = framework_of_task(master, flags);
  TRY(framework);
  if (framework->empty()) {
    const auto running = frameworks_running(master, name);
    TRY(running);
    if (running->size() > 1) return refuse(several_tasks_text(master, name, *running));
    if (!running->empty()) return find_task(master, name, running->front());
  }
  auto task = find_task(master, name, *framework);
  if (!failed_as(task, ErrorKind::NotFound)) return task;
  const auto service = find_service(master, flags);
  TRY(service);
  const auto tasks = service_tasks(master, service->framework, name);
  TRY(tasks);
  const auto status = service->status.value_or(services::ServiceStatus());
  if (tasks->empty() && !service->suggestion.empty())
    return refuse(without_controls("unknown service '" + name + "'" + service->suggestion));
  if (tasks->empty() && status.name != name) return task;
  // The id of the running task to enter, keyed by the id of its instance.
  std::map<std::string, std::string> running;
  for (const ServiceTask& one : *tasks) {
    const bool is_meant = one.id == one.instance || name.find('.') != std::string::npos;
    if (one.running && is_meant) running[one.instance] = one.id;
  }
  if (running.empty()) return refuse("no instance of '" + name + "' is running; see `meseta ps`");
  for (const services::InstanceStatus& one : status.instances) {
    if (one.state != "healthy" || !running.contains(one.task)) continue;
    return find_task(master, running[one.task], service->framework);
  }
  return find_task(master, running.begin()->second, service->framework);
}

Result<ExecSession> exec_session(const Flags& flags) {
  auto master = MasterQuery::of(flags);
  TRY(master);
  auto task = task_to_enter(*master, flags);
  TRY(task);
  if (task->started && !task->ended && task->container.empty()) {
    return refuse("the task '" + flags.argument() + "' is running, but its agent " + task->agent +
                  " reports no container; early builds of 0.1.0 cannot run commands in tasks, so "
                  "upgrade the agent");
  }
  if (task->ended || task->container.empty()) {
    return refuse("the task '" + flags.argument() +
                  (task->ended ? "' has ended" : "' is not running yet"));
  }
  task->container.push_back("exec-" + new_secret());
  return master->agent(task->agent).transform([&](const HttpClient& agent) {
    return ExecSession{agent, task->container};
  });
}

Result<void> print_session(RecordStream& output) {
  for (;;) {
    const auto io = output.next().and_then(api::read_output_record);
    if (!io) return output.is_complete() ? Result<void>() : agent_refusal(io.error().message);
    std::FILE* const to = io->type == api::ProcessIo::Type::Stderr ? stderr : stdout;
    if (std::fwrite(io->data.data(), 1, io->data.size(), to) != io->data.size() ||
        std::fflush(to) != 0) {
      return refuse("cannot write the output of the command");
    }
  }
}

// Runs the command and returns its wait status, in the format of waitpid(2).
Result<int> run_session(const Flags& flags) {
  const ExecInput::Options options{.interactive = flags.has("interactive"),
                                   .terminal = flags.has("tty")};
  ExecInput input(options);
  const auto session = exec_session(flags);
  TRY(session);
  api::SessionCommand command{.argv = flags.command(), .user = flags.get("user").value_or("")};
  if (options.terminal) {
    command.terminal = own_window();
    if (const char* const type = std::getenv("TERM")) command.terminal_type = type;
  }
  auto output =
      session->agent.subscribe(ExecSession::call(api::session_call(session->container, command)));
  if (!output) return agent_refusal(output.error().message);
  // First send an input call without data, to see whether the agent refuses input. The response to
  // the real input call is read only after all input is sent, which is too late.
  if (options.interactive) {
    TRY(session->ask(session->input_call()));
  }
  std::optional<RawTerminal> raw;
  if (options.interactive && options.terminal) raw.emplace();
  std::thread sender([&] { session->send_input(input); });
  const Result<void> printed = print_session(**output);
  raw.reset();
  // On an error, exit without joining the sender thread, which may be blocked on an agent that has
  // stopped answering.
  if (!printed) std::_Exit(bad_input(printed.error().message));
  input.stop();
  sender.join();
  return session->ask(ExecSession::call(api::wait_call(session->container)))
      .and_then(api::read_exit_status);
}

int exec(const Flags& flags) {
  const Result<int> status = run_session(flags);
  if (!status) return bad_input(status.error().message);
  return WIFSIGNALED(*status) ? kSignalStatusBase + WTERMSIG(*status) : WEXITSTATUS(*status);
}

}  // namespace

Command exec_command() {
  static const CommandLine kLine = MasterQuery::with_connection_flags(exec_line());
  return {Purpose::RunTasks, &kLine, exec};
}

}  // namespace meseta::cli
