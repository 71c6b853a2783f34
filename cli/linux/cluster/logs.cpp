// `meseta logs`: prints the output of a task, which the agent that ran it sends.
#include <chrono>
#include <thread>

#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/cluster/service_logs.hpp"
#include "cli/linux/cluster/task_output.hpp"
#include "engine/base/try.hpp"
#include "services/stack.hpp"

namespace meseta::cli {

namespace {

using LogClock = std::chrono::steady_clock;

const CommandLine kLogsLine{
    .command = "logs",
    .argument = "TASK",
    .summary = "Print the output of a task, or of a service.",
    .about =
        "If several tasks have this id, it is the output of the newest one. If none has, and a "
        "service or job of `meseta up` has this name, it is the output of its instances.",
    .flags = {
        {.name = "follow", .help = "Print new output until the task ends.", .letter = "f"},
        {.name = "stderr", .help = "Print the standard error instead of the standard output."},
        framework_flag()}};

// Time for another master to be elected and to hear of the task.
constexpr std::chrono::minutes kFailover{1};

Result<void> print_logs(const Flags& flags) {
  auto master = MasterQuery::of(flags);
  TRY(master);
  const std::string& name = flags.argument();
  auto task = find_task(*master, name, flags.get("framework").value_or(""));
  const auto file = flags.has("stderr") ? TaskOutput::File::Stderr : TaskOutput::File::Stdout;
  if (!task && task.error().message.starts_with("unknown task")) {
    const std::string framework = flags.get("framework").value_or(services::kFrameworkName);
    const auto found = print_service_logs(*master, {framework, name, file, flags.has("follow")});
    TRY(found);
    if (*found) return {};
  }
  TRY(task);
  const auto agent = master->agent(task->agent);
  TRY(agent);
  TaskOutput output(*agent, task->framework, task->executor, task->member);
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
