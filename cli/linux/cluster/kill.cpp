// `meseta kill`: an operator kills a task of any framework.
#include "backends/linux/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

const CommandLine kKillLine{
    .command = "kill",
    .argument = "TASK",
    .summary = "Kill a task.",
    .about =
        "The task has the grace period of its kill policy to end. Its framework gets a status "
        "update. If several tasks have this id, the newest one is killed.",
    .flags = {framework_flag()}};

Result<void> kill_task(const Flags& flags) {
  auto master = MasterQuery::of(flags);
  TRY(master);
  const std::string& name = flags.argument();
  const auto task = find_task(*master, name, flags.get("framework").value_or(""));
  TRY(task);
  return master->post("/tasks/kill", "framework_id=" + percent_encoded(task->framework) +
                                         "&task_id=" + percent_encoded(name));
}

int kill(const Flags& flags) {
  const auto done = kill_task(flags);
  return done ? Met : bad_input(done.error().message);
}

}  // namespace

Command kill_command() {
  static const CommandLine kLine = MasterQuery::connected(kKillLine);
  return {Purpose::RunTasks, &kLine, kill};
}

}  // namespace meseta::cli
