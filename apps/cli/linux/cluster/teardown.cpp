// `meseta teardown`: an operator removes a framework.
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::cli {

namespace {

Result<std::string> tear_down(MasterQuery& master, const Flags& flags) {
  const auto id = find_framework(master, flags.argument());
  TRY(id);
  const std::string id_json = json_object({{"value", json_quoted(*id)}});
  TRY(master.change("TEARDOWN", json_object({{"framework_id", id_json}}), Repeat::Never));
  return report_line("Removed the framework " + *id);
}

}  // namespace

Command teardown_command() {
  return command_of<tear_down>(
      {.command = "teardown",
       .argument = "FRAMEWORK",
       .summary = "Remove a framework, and kill all its tasks.",
       .about = "FRAMEWORK is an id or a name. Masters refuse this id while they remember it."});
}

}  // namespace meseta::cli
