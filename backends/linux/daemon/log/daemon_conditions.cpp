#include "backends/linux/daemon/log/daemon_conditions.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <utility>

#include "services/report/condition.hpp"
#include "text/utc_time.hpp"

namespace meseta {

namespace {

constexpr std::size_t kDaemonConditionsMax = 50;
// The maximum number of bytes of an event's detail that a condition shows.
constexpr std::size_t kConditionDetailMax = 300;

// A log event that begins a condition. In `subject`, `what` and `remedy`, a name in braces is
// replaced by the event's detail with that name.
struct ConditionEvent {
  std::string_view event;
  std::string_view severity;
  std::string_view subject;
  std::string_view what;
  std::string_view remedy = {};
  // The log event that ends the condition. Empty if no event ends it.
  std::string_view ended_by = {};
  // The condition ends this long after `event` was last logged. If zero, the condition does not
  // expire.
  Duration lasts = {};
};

constexpr auto kConditionEvents = std::to_array<ConditionEvent>({
    {"policy_failed", services::kErrorSeverity, "{policy}",
     "the allocation policy {policy} has failed, and drf has replaced it: {why}",
     "repair the policy, and restart the master"},
    {"module_failed", services::kErrorSeverity, "{module}", "the module {module} is failing: {why}",
     "", "", minutes(10)},
    {"degraded", services::kErrorSeverity, "", "it is degraded: {why}", "", "no_longer_degraded"},
    // A refused copy of a machine retries at least once a minute, so 90 s covers the gap.
    {"copy_refused", services::kErrorSeverity, "{identity}",
     "a second machine at {address} recently claimed to be {identity}; it was refused, but if it "
     "keeps trying, it will take over once the first machine has been unresponsive for long enough",
     "decide which of the two machines has the data that you want; the refused machine's log says "
     "how to continue",
     "", seconds(90)},
    {"copy_took_over", services::kWarningSeverity, "{identity}",
     "the refused machine at {address} has taken over as {identity}, with its own data; the other "
     "machine did not respond, and may still be running its tasks",
     "switch the other machine off, or start its agent, which will then end those tasks", "",
     minutes(60)},
    {"flag_without_effect", services::kWarningSeverity, "{flag}", "{flag} has no effect: {why}"},
    {"firewall_not_checked", services::kWarningSeverity, "",
     "it cannot check whether its firewall blocks the private network: {why}", "",
     "firewall_checked"},
    {"cgroups_not_delegated", services::kWarningSeverity, "",
     "its tasks' cgroups are outside the cgroups that systemd manages: {why}"},
    {"tasks_end_with_service", services::kWarningSeverity, "{service}",
     "a restart of {service} kills all tasks, as its KillMode is {kill_mode}",
     "set KillMode=process in that unit"},
    {"acls_not_for_tasks", services::kWarningSeverity, "", "{why}"},
    {"teams_not_apart", services::kWarningSeverity, "", "{why}"},
    {"open_to_local_users", services::kWarningSeverity, "", "{why}"},
    {"registry_of_earlier_release", services::kWarningSeverity, "",
     "its registry uses the format of an earlier release",
     "when all masters are upgraded, start them with {upgrade_with}"},
});

struct ActiveCondition {
  const ConditionEvent* row;
  services::ConditionStatus condition;
  Time latest;
};

struct ActiveConditions {
  std::mutex mutex;
  std::vector<ActiveCondition> all;
};

ActiveConditions& active_conditions() {
  static ActiveConditions present;
  return present;
}

std::string with_details(std::string_view pattern, EventLog::Details details) {
  std::string text;
  for (std::size_t open = 0; (open = pattern.find('{')) != std::string_view::npos;) {
    const std::size_t close = pattern.find('}');
    text += pattern.substr(0, open);
    for (const auto& [name, value] : details) {
      if (name == pattern.substr(open + 1, close - open - 1))
        text += value.substr(0, kConditionDetailMax);
    }
    pattern.remove_prefix(close + 1);
  }
  return text += pattern;
}

void begin_condition(const ConditionEvent& row, EventLog::Details details) {
  const Time now{utc_now()};
  services::ConditionStatus condition{.kind = std::string(row.event),
                                      .severity = std::string(row.severity),
                                      .subject = with_details(row.subject, details),
                                      .what = with_details(row.what, details),
                                      .remedy = with_details(row.remedy, details),
                                      .since = now};
  auto& [mutex, all] = active_conditions();
  const std::scoped_lock lock(mutex);
  const auto known = std::ranges::find_if(all, [&](const ActiveCondition& one) {
    return one.row == &row && one.condition.subject == condition.subject;
  });
  if (known != all.end()) {
    condition.since = known->condition.since;
    *known = {&row, std::move(condition), now};
  } else if (all.size() < kDaemonConditionsMax) {
    all.push_back({&row, std::move(condition), now});
  }
}

void end_conditions(const ConditionEvent& row) {
  auto& [mutex, all] = active_conditions();
  const std::scoped_lock lock(mutex);
  std::erase_if(all, [&](const ActiveCondition& one) { return one.row == &row; });
}

}  // namespace

void update_daemon_conditions(std::string_view event, EventLog::Details details) {
  for (const ConditionEvent& row : kConditionEvents) {
    if (event == row.event) begin_condition(row, details);
    if (event == row.ended_by) end_conditions(row);
  }
}

std::vector<services::ConditionStatus> daemon_conditions() {
  const Time now{utc_now()};
  auto& [mutex, all] = active_conditions();
  const std::scoped_lock lock(mutex);
  std::erase_if(all, [&](const ActiveCondition& one) {
    return one.row->lasts != Duration{} && now - one.latest > one.row->lasts;
  });
  std::vector<services::ConditionStatus> conditions;
  conditions.reserve(all.size());
  for (const ActiveCondition& one : all) conditions.push_back(one.condition);
  return conditions;
}

}  // namespace meseta
