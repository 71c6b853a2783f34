#include "model/results/account_text.hpp"

#include <algorithm>

namespace meseta {

namespace {

Duration size_of_effect(Duration effect) { return std::max(effect, Duration{} - effect); }

AccountTable group_table(const std::string& kind, const std::vector<GroupWaits>& groups) {
  AccountTable table{
      .title = "Waits by " + kind,
      .rows = {{kind, "jobs", "recorded mean", "simulated mean", "longest", "waited for a limit"}}};
  for (const GroupWaits& one : groups) {
    const bool compared = one.recorded.count > 0;
    table.rows.push_back({one.name, with_separators(one.waiting.count),
                          compared ? to_text(one.recorded.mean) : "-",
                          to_text((compared ? one.simulated : one.waiting).mean),
                          to_text(one.waiting.max), with_separators(one.limited)});
  }
  return table;
}

void write_group_waits(const char* key, const std::vector<GroupWaits>& groups, JsonWriter& json) {
  if (groups.empty()) return;
  json.key(key).open_array();
  for (const GroupWaits& one : groups) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("name").text(one.name);
    json.key("jobs").number(one.waiting.count);
    json.key("mean_ms").fixed(one.waiting.mean.ns, 6);
    json.key("max_ms").fixed(one.waiting.max.ns, 6);
    json.key("limited").number(one.limited);
    if (one.recorded.count > 0) {
      json.key("recorded_mean_ms").fixed(one.recorded.mean.ns, 6);
      json.key("simulated_mean_ms").fixed(one.simulated.mean.ns, 6);
    }
    json.close();
  }
  json.close();
}

}  // namespace

std::vector<AccountTable> account_tables(const Summary& summary) {
  AccountTable limits{.title = "Limits that held jobs back",
                      .text_columns = 2,
                      .rows = {{"limit", "example", "jobs", "mean wait for it"}}};
  for (const LimitWaits& one : summary.limits) {
    limits.rows.push_back(
        {one.limit, one.jobs.front(), with_separators(one.jobs.size()), to_text(one.mean)});
  }
  std::vector tables{group_table("account", summary.accounts), group_table("QOS", summary.qos),
                     limits};
  std::erase_if(tables, [](const AccountTable& one) { return one.rows.size() == 1; });
  return tables;
}

std::string replay_sentence(const ReplayError& replay) {
  return "Without changes, the replay has a mean wait of " + to_text(replay.simulated) +
         ", and the recorded mean wait is " + to_text(replay.recorded) +
         ". The replay's error is " + to_text(replay.error) + ".";
}

std::string replay_error_suffix(const ReplayError& replay) {
  if (replay.jobs == 0) return "";
  const std::string error = " The replay's error is " + to_text(replay.error);
  if (replay.recorded <= Duration{}) return error + "; the recorded jobs did not wait.";
  const Fraction share =
      fraction_of(static_cast<Uint128>(replay.error.ns), static_cast<Uint128>(replay.recorded.ns));
  return error + ", or " + to_text(Measure::fraction(share)) + " of the recorded mean wait of " +
         to_text(replay.recorded) + ".";
}

bool hides_effect(const ReplayError& replay, Duration effect) {
  return replay.jobs > 0 && replay.error > size_of_effect(effect);
}

std::string hidden_effect_sentence(const ReplayError& replay, Duration effect) {
  return "No recommendation: the replay differs from the recorded waits by " +
         to_text(replay.error) + ", and the effect on the mean wait is only " +
         to_text(size_of_effect(effect)) + ".";
}

void write_accounts(const Summary& summary, JsonWriter& json) {
  write_group_waits("accounts", summary.accounts, json);
  write_group_waits("qos", summary.qos, json);
  if (summary.limits.empty()) return;
  json.key("limits").open_array();
  for (const LimitWaits& one : summary.limits) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("limit").text(one.limit);
    json.key("mean_ms").fixed(one.mean.ns, 6);
    json.key("jobs").open_array();
    for (const std::string& job : one.jobs) json.text(job);
    json.close();
    json.close();
  }
  json.close();
}

void write_replay(const ReplayError& replay, JsonWriter& json) {
  if (replay.jobs == 0) return;
  json.key("replay").open_object(JsonWriter::Shape::Flat);
  json.key("jobs").number(replay.jobs);
  json.key("recorded_mean_ms").fixed(replay.recorded.ns, 6);
  json.key("simulated_mean_ms").fixed(replay.simulated.ns, 6);
  json.key("error_ms").fixed(replay.error.ns, 6);
  json.close();
}

}  // namespace meseta
