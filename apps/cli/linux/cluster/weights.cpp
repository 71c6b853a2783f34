// `meseta weights` shows and sets the weights of roles.
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "cli/linux/options/option_flags.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "text/readable.hpp"

namespace meseta::cli {

namespace {

Result<std::string> list_weights(MasterQuery& master, const Flags& flags) {
  const auto answer = master.read("GET_WEIGHTS");
  TRY(answer);
  if (flags.has("json")) return shown_json(master.body());
  TableRows rows;
  for (const Json info : list_in(*answer, "/get_weights/weight_infos")) {
    rows.push_back({text_in(info, "role"), readable_number(number_in(info, "weight"))});
  }
  return sorted_table({"ROLE", "WEIGHT"}, rows, 1);
}

Result<std::string> set_weights(MasterQuery& master, const Flags& flags) {
  const auto weights = parse_weights("weights", flags.argument());
  TRY(weights);
  if (weights->empty()) return invalid_value("weights", "", "ROLE=N, such as eng=2");
  const std::string infos = json_array(*weights, [](const RoleWeight& weight) {
    return json_object({{"role", json_quoted(weight.role.view())},
                        {"weight", to_string(Quantity{weight.weight_milli})}});
  });
  TRY(master.change("UPDATE_WEIGHTS", json_object({{"weight_infos", infos}}), Repeat::Harmless));
  return report_line("Set the weights " + flags.argument());
}

}  // namespace

std::vector<Command> weights_commands() {
  return {
      command_of<list_weights>({.command = "weights",
                                .summary = "Show or change the weights of roles.",
                                .about = "Roles that are not listed have a weight of 1.",
                                .flags = {json_flag()}}),
      command_of<set_weights>({.command = "weights set",
                               .argument = "ROLE=N,...",
                               .summary = "Set the weights of some roles, from 0.001 to 1048.576.",
                               .about = "A role with weight 2 gets twice the share of a role with "
                                        "weight 1. Other roles keep their weights."})};
}

}  // namespace meseta::cli
