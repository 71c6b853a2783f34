// `meseta quota` shows, sets and removes the guarantees, limits and priorities of roles.
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <sstream>

#include "api/error_texts.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "cli/linux/cluster/cluster.hpp"
#include "cli/linux/cluster/master_command.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/priority.hpp"
#include "engine/resources/quantities.hpp"

namespace meseta::cli {

namespace {

using QuotaMembers = std::vector<std::pair<std::string, std::string>>;

constexpr std::string_view kQuotaConfigs = "/get_quota/status/configs";
constexpr std::array kQuotaKeys{"lend", "priority", "priority_max", "guarantees", "limits"};

std::string priority_range() {
  return std::to_string(kPriorityMin) + " to " + std::to_string(kPriorityMax) + ", or none";
}

// Formats the amounts under `key` in a quota configuration in the syntax of the flags, such as
// `cpus:4;mem:1024`. Returns `-` if there are no amounts.
std::string quota_text(Json config, std::string_view key) {
  std::vector<std::string> amounts;
  for (const auto& [name, amount] : members_in(config, key)) {
    const auto milli = static_cast<std::int64_t>(std::llround(number_in(amount, "value") * 1000));
    amounts.push_back(name + ":" + to_string(Quantity{milli}));
  }
  std::sort(amounts.begin(), amounts.end());
  return amounts.empty() ? "-" : join_texts(amounts, ";");
}

// Formats the lent or borrowed amounts in a role's quota from the /roles page, such as
// `cpus:4;mem:1024`. Returns `-` if all amounts are zero.
std::string loan_text(Json quota, std::string_view key) {
  std::vector<std::string> amounts;
  for (const auto& [name, amount] : members_in(quota, key)) {
    const Quantity quantity{std::llround(number_in(amount, "") * 1000)};
    if (quantity != Quantity{}) amounts.push_back(name + ":" + to_string(quantity));
  }
  return amounts.empty() ? "-" : join_texts(amounts, ";");
}

// Returns a line that explains why a role with `lend` is not lending at the moment, or an empty
// string if its lending is neither off nor paused.
std::string lending_note(Json quota) {
  const std::string begin = "The role " + text_in(quota, "role") + " makes no new loans ";
  const std::string state = text_in(quota, "lending");
  if (state == "off") return report_line(begin + "until the masters run with --preemption.");
  if (state != "paused") return {};
  std::vector<std::string> names;
  for (const Json one : list_in(quota, "lending_paused_by"))
    names.push_back("'" + text_in(one, "name") + "'");
  return report_line(begin + "while a framework receives offers without declaring a demand" +
                     (names.empty() ? "" : ": ") + join_texts(names, ", ") + ".");
}

// The cells of the quota table, keyed first by role and then by column heading.
using QuotaCells = std::map<std::string, std::map<std::string, std::string>>;

// Formats the quota table. The columns for priorities and lending appear only if some role has a
// value in them.
std::string quota_table(const QuotaCells& cells) {
  std::vector<std::string> headings{"ROLE", "GUARANTEE", "LIMIT"};
  for (const char* const more : {"PRIORITY", "PRIORITY-MAX", "LENDING", "LENT", "BORROWED"}) {
    if (std::ranges::any_of(cells, [&](const auto& row) { return row.second.contains(more); }))
      headings.emplace_back(more);
  }
  TableRows rows;
  for (const auto& [role, own] : cells) {
    auto& row = rows.emplace_back();
    for (const std::string& heading : headings)
      row.push_back(own.contains(heading) ? own.at(heading) : "-");
    row.front() = role;
  }
  return sorted_table(headings, rows, headings.size());
}

Result<std::string> list_quotas(MasterQuery& master, const Flags& flags) {
  const auto answer = master.read("GET_QUOTA");
  TRY(answer);
  std::string json = master.body();
  QuotaCells cells;
  bool lends = false;
  for (const Json config : list_in(*answer, kQuotaConfigs)) {
    auto& row = cells[text_in(config, "role")];
    row = {{"GUARANTEE", quota_text(config, "guarantees")},
           {"LIMIT", quota_text(config, "limits")}};
    if (const auto usual = json_at(config, "priority")) row["PRIORITY"] = value_text(*usual);
    if (const auto most = json_at(config, "priority_max")) row["PRIORITY-MAX"] = value_text(*most);
    if (!is_set(config, "lend")) continue;
    lends = true;
    // These placeholders are overwritten below if the user may also see the role in /roles.
    row["LENDING"] = row["LENT"] = "hidden";
  }
  if (!lends) return flags.has("json") ? shown_json(json) : quota_table(cells);
  const auto page = master.get("/roles");
  TRY(page);
  std::vector<std::string> loans;
  std::string notes;
  for (const Json role : list_in(*page, "roles")) {
    const Json quota = object_in(role, "quota");
    if (!json_at(quota, "lent")) continue;
    auto& row = cells[text_in(role, "name")];
    if (is_set(quota, "lend")) row["LENDING"] = text_in(quota, "lending");
    row["LENT"] = loan_text(quota, "lent");
    row["BORROWED"] = loan_text(quota, "borrowed");
    notes += lending_note(quota);
    loans.push_back(value_text(quota));
  }
  if (!flags.has("json")) return quota_table(cells) + notes;
  return shown_json(json.insert(json.rfind('}'), ",\"loans\":" + json_array(loans)));
}

// Converts the value of --guarantee or --limit to the JSON map that the API expects. It does not
// use the Resources class, which would drop an amount of 0, although 0 is a valid limit.
Result<std::string> quota_json(const std::string& flag, const std::string& text) {
  if (text == "none" || text == "-") return "{}";
  QuotaMembers members;
  std::set<std::string> names;
  std::istringstream entries(text);
  for (std::string entry; std::getline(entries >> std::ws, entry, ';');) {
    const std::size_t colon = entry.find(':');
    const std::string name = entry.substr(0, colon);
    const auto amount = parse_quantity(colon == std::string::npos ? "" : entry.substr(colon + 1));
    if (!amount || !parse_resource_name(name)) {
      return invalid_value(flag, entry, "a name and a number, as in 'cpus:2;mem:1024'");
    }
    if (!names.insert(name).second) return invalid_value(flag, text, name + " only once");
    members.emplace_back(name, json_object({{"value", to_string(*amount)}}));
  }
  if (members.empty()) return invalid_value(flag, text, "resources, or none");
  return json_object(members);
}

// Returns the current quota configuration of the role, or nullopt if the role has no quota.
Result<std::optional<Json>> current_quota(MasterQuery& master, const std::string& role) {
  const auto answer = master.read("GET_QUOTA");
  TRY(answer);
  for (const Json config : list_in(*answer, kQuotaConfigs)) {
    if (text_in(config, "role") == role) return std::optional<Json>(config);
  }
  return std::optional<Json>();
}

Result<void> update_quota(MasterQuery& master, const Flags& flags, QuotaMembers config) {
  config.emplace(config.begin(), "role", json_quoted(flags.argument()));
  return master.change("UPDATE_QUOTA",
                       json_object({{"quota_configs", json_array({json_object(config)})},
                                    {"force", flags.has("force") ? "true" : "false"}}),
                       Repeat::Harmless);
}

// Returns the quota settings that the flags change. A setting that the flags remove has the value
// `null`.
Result<QuotaMembers> requested_settings(const Flags& flags) {
  QuotaMembers settings;
  if (flags.has("lend") || flags.get("lend"))
    settings.emplace_back("lend", flags.has("lend") ? "true" : "null");
  for (const auto& [flag, field] :
       {std::pair{"priority", "priority"}, {"priority-max", "priority_max"}}) {
    const auto text = flags.get(flag);
    if (!text) continue;
    const bool removes = *text == "none" || *text == "-";
    Priority priority = 0;
    const auto [end, error] = std::from_chars(text->data(), text->data() + text->size(), priority);
    if (!removes && (error != std::errc() || *end != '\0' || !validate_priority(field, priority)))
      return invalid_value(std::string("--") + flag, *text, priority_range());
    settings.emplace_back(field, removes ? "null" : std::to_string(priority));
  }
  for (const std::string name : {"guarantee", "limit"}) {
    const auto text = flags.get(name);
    if (!text) continue;
    const auto json = quota_json("--" + name, *text);
    TRY(json);
    settings.emplace_back(name + "s", *json == "{}" ? "null" : *json);
  }
  return settings;
}

// Reads the quota back to check that the master stored `settings`, the lending and priority
// settings. An older master silently ignores fields that it does not know.
Result<void> verify_settings(MasterQuery& master, const std::string& role,
                             const QuotaMembers& settings, bool has_amounts) {
  if (settings.empty()) return {};
  const auto stored = current_quota(master, role);
  TRY(stored);
  if (*stored ? json_at(**stored, settings.front().first).has_value() : has_amounts) return {};
  return refuse(*stored ? "the master supports neither lending nor priorities, and has set only "
                          "the guarantee and the limit; upgrade the masters"
                        : "the master shows no priorities for the role '" + role +
                              "': it does not support priorities, or the get_quotas ACL hides "
                              "them; upgrade the masters, or use another principal");
}

// Changes a quota on a master older than 0.4.0. Such a master can only replace the whole quota, so
// the current settings are read first and merged with `settings`. Returns false if the role had no
// quota before the change and has none after it.
Result<bool> replace_quota(MasterQuery& master, const Flags& flags, const QuotaMembers& settings) {
  const auto present = current_quota(master, flags.argument());
  TRY(present);
  QuotaMembers to_verify;
  QuotaMembers amounts;
  for (const std::string key : kQuotaKeys) {
    const auto asked = std::ranges::find(settings, key, &QuotaMembers::value_type::first);
    const auto kept = *present ? json_at(**present, key) : std::nullopt;
    const std::string value = asked != settings.end() ? asked->second
                              : kept                  ? value_text(*kept)
                                                      : "null";
    if (value != "null" && value != "false" && value != "{}")
      (key == "guarantees" || key == "limits" ? amounts : to_verify).emplace_back(key, value);
  }
  if (!*present && to_verify.empty() && amounts.empty()) return false;
  QuotaMembers config = to_verify;
  config.insert(config.end(), amounts.begin(), amounts.end());
  TRY(update_quota(master, flags, config));
  TRY(verify_settings(master, flags.argument(), to_verify, !amounts.empty()));
  return true;
}

// Applies `settings` to the role's quota and leaves its other settings unchanged. Returns false if
// the role had no quota before the change and has none after it.
Result<bool> change_quota(MasterQuery& master, const Flags& flags, const QuotaMembers& settings) {
  QuotaMembers patch = settings;
  if (flags.has("force")) patch.emplace_back("force", "true");
  const auto done = master.patch("/quota/" + percent_encoded(flags.argument()), json_object(patch));
  if (done) return true;
  const bool is_unknown_page = api::classify_error(done.error().message) == ErrorKind::Unsupported;
  if (master.status() == 405 || (master.status() == 404 && is_unknown_page))
    return replace_quota(master, flags, settings);
  if (master.status() == 404) return false;
  return refuse(done.error().message);
}

Result<std::string> set_quota(MasterQuery& master, const Flags& flags) {
  const auto settings = requested_settings(flags);
  TRY(settings);
  if (settings->empty()) {
    return refuse(
        "missing quota; expected --guarantee, --limit, --lend, --priority or --priority-max");
  }
  TRY(change_quota(master, flags, *settings));
  return report_line("Set the quota for role " + flags.argument());
}

Result<std::string> remove_quota(MasterQuery& master, const Flags& flags) {
  QuotaMembers settings;
  for (const char* const key : kQuotaKeys) settings.emplace_back(key, "null");
  const auto had_quota = change_quota(master, flags, settings);
  TRY(had_quota);
  if (!*had_quota)
    return refuse("the role '" + flags.argument() + "' has no quota; see `meseta quota`");
  return report_line("Removed the quota for role " + flags.argument());
}

Flag quota_flag(const std::string& name, const std::string& help) {
  return {.name = name,
          .value = "AMOUNTS",
          .help = help + ", such as 'cpus:8;mem:16384', or none. mem and disk are in MB.",
          .standard = "unchanged"};
}

Flag role_priority_flag(const std::string& name, const std::string& help) {
  return {
      .name = name, .value = "N", .help = help, .range = priority_range(), .standard = "unchanged"};
}

}  // namespace

std::vector<Command> quota_commands() {
  return {
      command_of<list_quotas>({.command = "quota",
                               .summary = "Show or change role guarantees, limits and priorities.",
                               .flags = {json_flag()}}),
      command_of<set_quota>(
          {.command = "quota set",
           .argument = "ROLE",
           .summary = "Set a role's guarantee, limit or priorities.",
           .about = "The settings also cover the roles below this role. Settings that you do not "
                    "specify are unchanged. Only masters with --preemption preempt tasks to "
                    "reclaim lent resources or to enforce a priority.",
           .flags =
               {quota_flag("guarantee", "Resources to keep free for the role"),
                quota_flag("limit", "Maximum resources that the role may consume"),
                {.name = "lend",
                 .help = "Let other roles use the guarantee until the role asks for it. --no-lend "
                         "turns this off."},
                role_priority_flag("priority",
                                   "Priority of tasks whose framework does not set one."),
                role_priority_flag(
                    "priority-max",
                    "Highest priority in the role. Higher priorities are capped at this value."),
                {.name = "force",
                 .help = "Allow a guarantee above the size of the cluster, and a limit "
                         "below what the role consumes."}}}),
      command_of<remove_quota>({.command = "quota remove",
                                .argument = "ROLE",
                                .summary = "Remove a role's guarantee, limit and priorities."})};
}

}  // namespace meseta::cli
