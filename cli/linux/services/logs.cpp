// `meseta logs`: prints the output of a task, which the agent that ran it sends.
#include <chrono>
#include <thread>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/cluster/task_output.hpp"
#include "cli/linux/services/named_service.hpp"
#include "cli/linux/services/namespace_client.hpp"
#include "cli/linux/services/service_logs.hpp"
#include "cli/linux/services/services.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

using LogClock = std::chrono::steady_clock;

const CommandLine kLogsLine{
    .command = "logs",
    .argument = "TASK",
    .summary = "Print the output of a task, or of a service.",
    .about =
        "If several tasks have this id, it is the output of the newest one. If none has, and a "
        "service or job of `meseta up` has this name, it is the output of its instances, with "
        "their sidecars and steps. SERVICE.NAME is only that sidecar or step.",
    .flags = {
        {.name = "follow", .help = "Print new output until the task ends.", .letter = "f"},
        {.name = "stderr", .help = "Print the standard error instead of the standard output."},
        {.name = "tail",
         .value = "N",
         .help = "Begin with the last N lines of each task.",
         .range = "0 to 1000000",
         .standard = "all"},
        namespace_flag(),
        framework_flag()}};

// Time for another master to be elected and to hear of the task.
constexpr std::chrono::minutes kFailover{1};
constexpr std::uint64_t kTailLinesMax = 1'000'000;

// False if there is no such service.
Result<bool> print_logs_of_service(MasterQuery& master, const Flags& flags, ServiceLogs logs) {
  const auto service = find_service(master, flags);
  TRY(service);
  const auto& status = service->status;
  logs.framework = service->framework;
  logs.exists = status && status->name == logs.service;
  auto found = print_service_logs(master, logs);
  if (!found || *found) return found;
  if (!service->suggestion.empty())
    return refuse(without_controls("unknown service '" + logs.service + "'" + service->suggestion));
  if (!status || !logs.exists) return found;
  return refuse(without_controls("the master knows no task of " + to_string(*status)));
}

Result<void> print_logs(const Flags& flags) {
  std::optional<std::size_t> tail;
  if (const auto text = flags.get("tail"); text && text != "all") {
    const auto lines = parse_number("--tail", *text, 0, kTailLinesMax);
    TRY(lines);
    tail = *lines;
  }
  auto master = MasterQuery::of(flags);
  TRY(master);
  const std::string& name = flags.argument();
  const auto framework = framework_of_task(*master, flags);
  TRY(framework);
  auto task = find_task(*master, name, *framework);
  const auto file = flags.has("stderr") ? TaskOutput::File::Stderr : TaskOutput::File::Stdout;
  if (failed_as(task, ErrorKind::NotFound)) {
    const auto found = print_logs_of_service(
        *master, flags,
        {.service = name, .file = file, .follow = flags.has("follow"), .tail = tail});
    TRY(found);
    if (*found) return {};
  }
  TRY(task);
  if (framework->empty()) {
    const auto running = frameworks_running(*master, name);
    if (running && running->size() > 1)
      complain("taking the newest task, as " + several_tasks_text(*master, name, *running));
  }
  const auto agent = master->agent(task->agent);
  TRY(agent);
  TaskOutput output(*agent, task->framework, task->executor, task->member);
  if (tail && task->started) TRY(output.skip_to_tail(file, *tail));
  for (auto known = LogClock::now();;) {
    const bool last = task->ended || !flags.has("follow");
    auto printed = output.print(file, stdout);
    if (last) return printed;  // Before that an error may mean that the task has not started yet.
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    auto same = find_task(*master, name, task->framework);
    if (same) {
      task = *std::move(same);
      known = LogClock::now();
    } else if (LogClock::now() > known + kFailover) {
      return tl::unexpected(same.error());
    }
  }
}

int logs(const Flags& flags) {
  const auto printed = print_logs(flags);
  return printed ? Met : bad_input(printed.error().message);
}

}  // namespace

Command logs_command() {
  static const CommandLine kLine = MasterQuery::connected(kLogsLine);
  return {Purpose::RunTasks, &kLine, logs};
}

}  // namespace meseta::cli
