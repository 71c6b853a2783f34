// `meseta acls`, `meseta rate-limits` and `meseta whitelist` show and change the master settings of
// the same names while the master runs.
#include <iomanip>
#include <sstream>

#include "cli/flags/json_flag.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/authorizer/acls_json.hpp"
#include "engine/base/try.hpp"
#include "engine/limiter/rate_limits.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::cli {

namespace {

// Formats the principals or the objects of an ACL, for example as `alice,bob`, `ANY` or `NONE`.
std::string acl_side(Json side) {
  const std::vector<std::string> values = texts_in(side, "values");
  return values.empty() ? text_in(side, "type") : join_texts(values, ",");
}

Result<std::string> list_acls(MasterQuery& master, const Flags& flags) {
  const auto acls = master.get("/acls");
  TRY(acls);
  if (flags.has("json")) return shown_json(master.body());
  TableRows rows{{"ACTION", "PRINCIPALS", "OBJECTS"}};
  bool permissive = true;
  for (const auto& [action, list] : members_in(*acls, "")) {
    if (action == "permissive") permissive = is_set(list, "");
    for (const Json acl : list_in(list, "")) {
      for (const auto& [kind, side] : members_in(acl, "")) {
        if (kind == "principals") continue;
        rows.push_back(
            {action, acl_side(object_in(acl, "principals")), kind + ": " + acl_side(side)});
      }
    }
  }
  return shown_table(rows, 3) + "Everything else is " + (permissive ? "allowed\n" : "denied\n");
}

// Sends the JSON that the command's argument gives to the master's endpoint `/NAME`. The JSON is
// first parsed locally, so that an error message can name the line in the file.
template <class T>
Result<void> put_json(MasterQuery& master, const std::string& name, const Flags& flags,
                      Result<T> (*parse)(std::string_view)) {
  const auto json = json_of_flag(name, flags.argument());
  T parsed;
  const auto valid = json ? store(*json, parse(json->text), parsed) : std::unexpected(json.error());
  // The message begins with a flag name. Remove its leading `--`, because the JSON came from an
  // argument.
  if (!valid) return refuse(valid.error().message.substr(2));
  return master.put("/" + name, json->text);
}

Result<std::string> set_acls(MasterQuery& master, const Flags& flags) {
  TRY(put_json(master, "acls", flags, parse_acls_json));
  return "Set the ACLs\n";
}

std::vector<std::string> rate_limit_row(const std::string& name, Json limit,
                                        const std::string& prefix) {
  if (!json_at(limit, prefix + "qps")) return {name, "unlimited", "-"};
  std::ostringstream rate;
  rate << std::setprecision(12) << number_in(limit, prefix + "qps");
  return {name, rate.str(),
          std::to_string(integer_in(limit, prefix + "capacity").value_or(kCapacityDefault))};
}

Result<std::string> list_rate_limits(MasterQuery& master, const Flags& flags) {
  const auto limits = master.get("/rate-limits");
  TRY(limits);
  if (flags.has("json")) return shown_json(master.body());
  TableRows rows{{"PRINCIPAL", "QPS", "CAPACITY"}};
  for (const Json limit : list_in(*limits, "limits")) {
    rows.push_back(rate_limit_row(text_in(limit, "principal"), limit, ""));
  }
  rows.push_back(rate_limit_row("(all others)", *limits, "aggregate_default_"));
  return shown_table(rows, 1);
}

Result<std::string> set_rate_limits(MasterQuery& master, const Flags& flags) {
  TRY(put_json(master, "rate-limits", flags, parse_rate_limits_json));
  return "Set the rate limits\n";
}

Result<std::string> list_whitelist(MasterQuery& master, const Flags& flags) {
  const auto hostnames = master.get("/whitelist");
  TRY(hostnames);
  if (flags.has("json")) return shown_json(master.body());
  if (hostnames->is_null()) return "There is no whitelist: all agents are offered\n";
  TableRows rows;
  for (const std::string& hostname : texts_in(*hostnames, "")) rows.push_back({hostname});
  return sorted_table({"HOSTNAME"}, rows, 1);
}

Result<std::string> set_whitelist(MasterQuery& master, const Flags& flags) {
  const auto names = listed_names(flags.argument());
  TRY(names);
  // Reject wildcards. A hostname with a wildcard would match no agent, so the master would stop
  // making offers.
  if (flags.argument() != "*" && flags.argument().find_first_of("*?[") != std::string::npos) {
    return refuse("'" + flags.argument() + "': expected hostnames without wildcards, or '*' alone");
  }
  TRY(master.put("/whitelist", flags.argument() == "*" ? "null" : json_array(*names, json_quoted)));
  return "Set the whitelist\n";
}

}  // namespace

std::vector<Command> access_commands() {
  return {
      command_of<list_acls>({.command = "acls",
                             .summary = "Show or change the master's access control lists.",
                             .flags = {json_flag()}}),
      command_of<set_acls>(
          {.command = "acls set",
           .argument = "FILE",
           .summary = "Replace all ACLs of the masters.",
           .about = "FILE is a JSON file or JSON text, in the format of the master's --acls. The "
                    "new ACLs apply until that flag changes. Only a principal listed in the "
                    "master's --acl-admins may do this."}),
      command_of<list_rate_limits>({.command = "rate-limits",
                                    .summary = "Show or change the rate limits of frameworks.",
                                    .flags = {json_flag()}}),
      command_of<set_rate_limits>(
          {.command = "rate-limits set",
           .argument = "FILE",
           .summary = "Replace all rate limits.",
           .about = "FILE is a JSON file or JSON text, in the format of the master's "
                    "--rate-limits. The limits are stored, and take precedence over that flag."}),
      command_of<list_whitelist>({.command = "whitelist",
                                  .summary = "Show or change which agents are offered.",
                                  .flags = {json_flag()}}),
      command_of<set_whitelist>(
          {.command = "whitelist set",
           .argument = "HOSTNAME,...",
           .summary = "Offer only the agents with these hostnames, or all with '*'.",
           .about =
               "The list applies until the content of the masters' --whitelist file changes."})};
}

}  // namespace meseta::cli
