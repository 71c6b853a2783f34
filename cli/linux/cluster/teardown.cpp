// `meseta teardown`: an operator removes a framework.
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta::cli {

namespace {

Result<std::string> tear_down(MasterQuery& master, const Flags& flags) {
  const auto id = find_framework(master, flags.argument());
  TRY(id);
  TRY(master.change("TEARDOWN", R"("framework_id":{"value":)" + json_quoted(*id) + "}",
                    Repeat::Never));
  return report_line("Removed the framework " + *id);
}

}  // namespace

Command teardown_command() {
  return command_of<tear_down>(
      {.command = "teardown",
       .argument = "FRAMEWORK",
       .summary = "Remove a framework, and kill all its tasks.",
       .about = "FRAMEWORK is an id or a name. It cannot subscribe with this id again."});
}

}  // namespace meseta::cli
