// `meseta teardown` lets an operator remove a framework.
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/known_task.hpp"
#include "cli/linux/cluster/loss_guard.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::cli {

namespace {

// Describes what is lost when the framework is removed: its tasks and its services. Its volumes are
// not listed, because they are kept.
Loss loss_of_framework(MasterQuery master, const std::string& id) {
  Loss loss{.action = "Remove the framework " + id, .consequence = "ends"};
  if (const auto page = master.summary("frameworks", "/state-summary")) {
    for (const Json one : list_in(*page, "frameworks")) {
      if (text_in(one, "id") != id) continue;
      loss.other_items.push_back("the framework " + text_in(one, "name") + " with all its tasks");
    }
  }
  const auto page = master.get("/services", "instances=false");
  for (const Json space : page ? list_in(*page, "namespaces") : std::vector<Json>()) {
    if (text_in(space, "framework_id") != id) continue;
    for (const Json service : list_in(space, "services")) {
      loss.other_items.push_back(
          text_in(space, "namespace") + "/" + text_in(service, "name") +
          (list_in(service, "volumes").empty() ? "" : ", whose data is kept"));
    }
  }
  return loss;
}

Result<std::string> tear_down(MasterQuery& master, const Flags& flags) {
  const auto id = find_framework(master, flags.argument());
  TRY(id);
  TRY(guard_loss("teardown", flags, loss_of_framework(master.copy(), *id)));
  const std::string id_json = json_object({{"value", json_quoted(*id)}});
  TRY(master.change("TEARDOWN", json_object({{"framework_id", id_json}}), Repeat::Never));
  return report_line("Removed the framework " + *id);
}

}  // namespace

Command teardown_command() {
  return command_of<tear_down>({.command = "teardown",
                                .argument = "FRAMEWORK",
                                .summary = "Remove a framework, and kill all its tasks.",
                                .about = "FRAMEWORK is an id or a name. The masters reject the "
                                         "framework's id for as long as they remember it.",
                                .flags = {yes_flag("teardown")}});
}

}  // namespace meseta::cli
