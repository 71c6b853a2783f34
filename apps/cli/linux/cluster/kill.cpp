// `meseta kill` lets an operator kill a task of any framework.
#include "backends/linux/io/os/percent.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "engine/base/try.hpp"

namespace meseta::cli {

namespace {

const CommandLine kKillLine{.command = "kill",
                            .argument = "TASK",
                            .summary = "Kill a task.",
                            .about =
                                "The task has the grace period in its kill policy to exit, and its "
                                "framework receives a status update. If several frameworks run a "
                                "task with this id, select one with --framework.",
                            .flags = {framework_flag()}};

// Returns the id of the framework that runs a task with the id `name`, or an empty string if no
// framework does. Fails if several frameworks do.
Result<std::string> only_owner(MasterQuery& master, const std::string& name) {
  const auto owners = frameworks_running(master, name);
  TRY(owners);
  if (owners->size() > 1)
    return refuse("several frameworks run a task '" + name + "'; name one with --framework");
  return owners->empty() ? "" : owners->front();
}

Result<void> kill_task(const Flags& flags) {
  auto master = MasterQuery::of(flags);
  TRY(master);
  const std::string& name = flags.argument();
  const auto owner = flags.has("framework") ? *flags.get("framework") : only_owner(*master, name);
  TRY(owner);
  const auto task = find_task(*master, name, *owner);
  TRY(task);
  return master->post("/tasks/kill", "framework_id=" + percent_encoded(task->framework) +
                                         "&task_id=" + percent_encoded(name));
}

int run_kill(const Flags& flags) {
  const auto done = kill_task(flags);
  return done ? Met : bad_input(done.error().message);
}

}  // namespace

Command kill_command() {
  static const CommandLine kLine = MasterQuery::with_connection_flags(kKillLine);
  return {Purpose::RunTasks, &kLine, run_kill};
}

}  // namespace meseta::cli
