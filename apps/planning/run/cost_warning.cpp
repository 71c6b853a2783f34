#include "planning/run/cost_warning.hpp"

#include <algorithm>
#include <string_view>

#include "engine/base/int128.hpp"
#include "model/reader/cost_profile.hpp"
#include "model/reader/full_detail.hpp"
#include "model/results/measure.hpp"

namespace meseta::planning {

namespace {

// The master counts as saturated if a message waits at least this long. A shorter wait is only a
// burst, such as the burst at the start of every run.
constexpr Duration kSaturationMin = seconds(1);

// The total processing time of a master, and the message type that contributed the most time.
struct MasterWork {
  Int128 all = 0;
  Int128 most = 0;
  std::string worst;

  void add(std::string_view type, Int128 time) {
    all += time;
    if (time > most) worst = type;
    most = std::max(most, time);
  }
  [[nodiscard]] std::string part_of(Duration span) const {
    return to_text(Measure::fraction(
        fraction_of(static_cast<Uint128>(all), static_cast<std::uint64_t>(span.ns))));
  }
};

bool has_cost(const Scenario& scenario, std::string_view type) {
  const auto& costs = scenario.costs.handle;
  return std::any_of(costs.begin(), costs.end(),
                     [type](const CostSpec::PerType& one) { return one.type == type; });
}

std::string saturation_warning(const MasterLoad& load) {
  if (load.bypassed_wait_max >= kSaturationMin) {
    return "the master would be saturated: job messages would wait up to " +
           to_text(load.bypassed_wait_max) +
           " for it, but `detail: placement` does not simulate this wait; set detail=full to see "
           "the effect";
  }
  if (load.wait_max < kSaturationMin) return {};
  MasterWork work;
  for (meseta::Kind kind = 0; kind < kKinds; ++kind) work.add(kind_name(kind), load.busy[kind].ns);
  return "the master was saturated: messages waited up to " + to_text(load.wait_max) +
         " for it, and most of its work was for " + work.worst +
         "; set costs.profile=none for a master without this limit";
}

// Returns a warning if a session may have exceeded `costs.inbox_per_session_max` unnoticed. With
// `detail: placement`, the simulator does not count the messages in an inbox. However, a session
// can only have reached its limit if some message waited as long as it takes to process that many
// of the cheapest messages.
std::string session_limit_warning(const Scenario& scenario, const MasterLoad& load) {
  const CostSpec& costs = scenario.costs;
  if (scenario.detail != Scenario::Detail::Placement || !limits_sessions(costs)) return {};
  Duration cheapest;
  for (const CostSpec::OfMaster& cost : costs.master) {
    if (cheapest == Duration{} || (cost.base > Duration{} && cost.base < cheapest))
      cheapest = cost.base;
  }
  const Duration wait = std::max(load.wait_max, load.bypassed_wait_max);
  if (wait.ns <= Int128{cheapest.ns} * (costs.inbox_per_session_max - 1)) return {};
  return "a session may have reached costs.inbox_per_session_max: messages waited up to " +
         to_text(wait) +
         " for the master, but `detail: placement` does not simulate broken sessions; set "
         "detail=full to see the effect";
}

std::string estimate_warning(const Scenario& scenario, const Summary& summary) {
  MasterWork work;
  for (const CostSpec::OfMaster& cost : default_cost_profile()) {
    // Agent registrations are skipped because their count includes the registrations made before
    // the run began.
    if (has_cost(scenario, cost.type) || cost.type == RegisterAgent::kName) continue;
    for (const MessageCount& message : summary.messages) {
      if (message.type != cost.type) continue;
      work.add(cost.type,
               Int128{(cost.base + cost.per_item).ns} * static_cast<std::int64_t>(message.count));
    }
  }
  if (work.all < kSaturationMin.ns || work.all * 2 < summary.simulated.ns) return {};
  return "a real master would need about " + work.part_of(summary.simulated) +
         " of its time to handle these messages, mostly for " + work.worst +
         ", but the scenario gives them no costs; set costs.profile=default to see the effect";
}

}  // namespace

std::string cost_warning(const Scenario& scenario, const Summary& summary, const MasterLoad& load) {
  if (scenario.costs.master.empty()) return estimate_warning(scenario, summary);
  const std::string of_limit = session_limit_warning(scenario, load);
  return of_limit.empty() ? saturation_warning(load) : of_limit;
}

}  // namespace meseta::planning
