#include "testing/variations.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "backends/sim/faults/draw.hpp"
#include "engine/base/choices.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "testing/scenario_text.hpp"

namespace meseta::test::internal {

namespace {

constexpr Site kMoreAgents{"test.agents"};
constexpr Site kMoreMasters{"test.masters"};
constexpr Site kLatency{"test.latency"};
constexpr Site kRunSeed{"test.seed"};
constexpr Site kLengthen{"test.lengthen"};
constexpr Site kLength{"test.length"};
constexpr Site kRetime{"test.aim"};
constexpr Site kRetimeAfter{"test.aim_after"};
constexpr Site kRetimeDelay{"test.aim_delay"};

constexpr std::array kLatencies{milliseconds(1), milliseconds(20), milliseconds(100),
                                milliseconds(500)};
// The largest seed of a drawn scenario. It is small, because short seeds are easier to read.
constexpr std::uint64_t kRunSeedMax = 1'000'000;

Duration round_down(Duration time, Duration unit) { return unit * (time / unit); }

// Lengthens half of the faults to a random time of up to the whole duration. A policy notices most
// faults only if they outlast one of the master's timeouts, and few faults would otherwise last
// that long.
void lengthen_faults(Duration duration, const Choices& choices, std::vector<Fault>& faults) {
  for (std::size_t i = 0; i < faults.size(); ++i) {
    Fault& fault = faults[i];
    if (!fault.heal || choices.below(2, kLengthen, i, 0) == 0) continue;
    fault.heal = choices.between(*fault.heal, duration, kLength, i, 0);
    fault.at = choices.between({}, duration - *fault.heal, kLength, i, 1);
  }
}

// Moves half of the faults to just after the start of the run, or just after another fault begins
// or heals, because policies launch tasks at those moments. Many bugs appear only if a fault occurs
// while a launch is in transit, which a purely random time almost never achieves.
void retime_faults(const Scenario& scenario, const Choices& choices, std::vector<Fault>& faults) {
  // A subscription, an offer and a launch take about this long.
  const Duration window = scenario.cluster.latency * 8 + milliseconds(50);
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const std::uint64_t aim = choices.below(6, kRetime, i, 0);
    Duration moment;
    if (aim > 2) continue;
    if (aim > 0 && i > 0) {
      const Fault& earlier = faults[choices.below(i, kRetimeAfter, i, 0)];
      moment = earlier.at + (aim == 1 ? Duration{} : earlier.heal.value_or(Duration{}));
    }
    const Duration at =
        round_down(moment + choices.between({}, window, kRetimeDelay, i, 0), milliseconds(1));
    if (at + faults[i].heal.value_or(Duration{}) <= scenario.duration) faults[i].at = at;
  }
}

// Returns rounder or much shorter alternatives to `time`. Each is less than `time` and at least
// `least`.
std::vector<Duration> simpler_times(Duration time, Duration least) {
  std::vector<Duration> times;
  const auto add = [&](Duration one) {
    if (least <= one && one < time && std::ranges::count(times, one) == 0) times.push_back(one);
  };
  add(least == Duration{} ? least : seconds(1));
  add(round_down(time / 2, seconds(1)));
  for (const Duration unit : {minutes(1), seconds(10), seconds(1), milliseconds(100)}) {
    add(round_down(time, unit));
  }
  return times;
}

std::vector<Fault> simpler_versions(const Fault& fault) {
  std::vector<Fault> versions;
  const FaultKind& kind = fault_kind(fault.kind);
  // A probability shrinks to its maximum, not its minimum. A failure that depends on chance can be
  // affected by every other fault, which would keep those faults from being removed.
  const bool is_odds = kind.unit == FaultKind::Unit::Odds;
  if (is_odds ? fault.size != kind.size_max : fault.size != kind.size_min) {
    versions.emplace_back(fault).size = is_odds ? kind.size_max : kind.size_min;
  }
  if (!fault.master.empty() && fault.master != Fault::kLeader) {
    versions.emplace_back(fault).master = Fault::kLeader;
  }
  for (const Duration at : simpler_times(fault.at, {})) versions.emplace_back(fault).at = at;
  for (const Duration heal : simpler_times(fault.heal.value_or(Duration{}), milliseconds(1))) {
    versions.emplace_back(fault).heal = heal;
  }
  return versions;
}

// If the cluster lacks the fault's target, moves the fault to an agent or a master that the cluster
// has.
void retarget(const Cluster& cluster, Fault& fault) {
  const AgentClass agents = agent_class_of(cluster);
  if (!fault.agents.empty() && fault.agents != agents.name && !find_agent(agents, fault.agents)) {
    fault.agents = agents.count == 0 ? agents.name : agent_name(agents, agents.count - 1);
  }
  bool has_master = fault.master.empty() || fault.master == Fault::kAllMasters;
  for (std::uint32_t i = 0; i < cluster.masters; ++i) {
    has_master = has_master || fault.master == std::to_string(i);
  }
  if (!has_master) fault.master = Fault::kLeader;
}

Scenario with_drawn_faults(const Scenario& base, Scenario scenario,
                           const std::vector<Fault>& drawn) {
  scenario.faults = base.faults;
  scenario.faults.insert(scenario.faults.end(), drawn.begin(), drawn.end());
  return scenario;
}

}  // namespace

std::vector<Fault::Kind> default_kinds() {
  using enum Fault::Kind;
  return {Lose,          Crash,        Restart,  Reboot,       Pause,        CutOff,    Deaf, Mute,
          BreakSessions, LoseMessages, SlowLink, FailLaunches, SlowLaunches, KillTasks, Drain};
}

Cluster draw_cluster(const Cluster& smallest, std::uint64_t seed) {
  const Choices choices(seed);
  Cluster cluster = smallest;
  cluster.agents += static_cast<std::uint32_t>(choices.below(4, kMoreAgents, 0, 0));
  if (cluster.masters == 1 && choices.below(2, kMoreMasters, 0, 0) == 0) cluster.masters = 3;
  cluster.latency =
      std::max(cluster.latency, kLatencies.at(choices.below(kLatencies.size(), kLatency, 0, 0)));
  return cluster;
}

std::vector<Fault> draw_faults(const Scenario& scenario, const std::vector<Fault::Kind>& kinds,
                               std::uint64_t seed) {
  if (scenario.duration < milliseconds(1) || scenario.cluster.masters == 0 ||
      scenario.cluster.latency < Duration{}) {
    return {};
  }
  meseta::Scenario targets;
  targets.cluster = {agent_class_of(scenario.cluster)};
  targets.frameworks = {{.name = scenario.framework.name}};
  targets.policy.masters = scenario.cluster.masters;
  std::vector<Fault> faults = meseta::draw_faults(targets, kinds, {}, scenario.duration, seed);
  lengthen_faults(scenario.duration, Choices(seed), faults);
  for (Fault& fault : faults) {
    fault.at = round_down(fault.at, milliseconds(1));
    if (fault.heal) fault.heal = round_down(*fault.heal, milliseconds(1));
  }
  retime_faults(scenario, Choices(seed), faults);
  std::ranges::stable_sort(faults, {}, &Fault::at);
  return faults;
}

Scenario draw_scenario(const Scenario& base, const std::vector<Fault::Kind>& kinds,
                       std::uint64_t seed) {
  Scenario scenario = base;
  scenario.seed = 1 + Choices(seed).below(kRunSeedMax, kRunSeed, 0, 0);
  scenario.cluster = draw_cluster(base.cluster, seed);
  return with_drawn_faults(base, scenario, draw_faults(scenario, kinds, seed));
}

std::vector<Cluster> smaller_clusters(const Cluster& smallest, const Cluster& cluster) {
  std::vector<Cluster> clusters;
  for (std::uint32_t agents = smallest.agents; agents < cluster.agents; ++agents) {
    clusters.emplace_back(cluster).agents = agents;
  }
  if (cluster.masters > smallest.masters) clusters.emplace_back(cluster).masters = smallest.masters;
  if (cluster.latency > smallest.latency) clusters.emplace_back(cluster).latency = smallest.latency;
  return clusters;
}

std::vector<std::vector<Fault>> simpler_faults(const std::vector<Fault>& faults) {
  std::vector<std::vector<Fault>> lists;
  const auto count = std::ssize(faults);
  for (std::ptrdiff_t chunk = count; chunk > 0; chunk /= 2) {
    for (std::ptrdiff_t first = 0; first < count; first += chunk) {
      std::vector<Fault>& fewer = lists.emplace_back(faults);
      fewer.erase(fewer.begin() + first, fewer.begin() + std::min(first + chunk, count));
    }
  }
  // Also try each fault alone, because a single fault can cause a failure even if no longer list
  // above does.
  for (std::size_t i = 0; faults.size() > 2 && i < faults.size(); ++i) lists.push_back({faults[i]});
  for (std::size_t i = 0; i < faults.size(); ++i) {
    for (Fault& version : simpler_versions(faults[i])) {
      lists.emplace_back(faults)[i] = std::move(version);
    }
  }
  return lists;
}

std::vector<Scenario> simpler_scenarios(const Scenario& base, const Scenario& scenario) {
  std::vector<Scenario> scenarios;
  const std::vector<Fault> drawn(scenario.faults.begin() + std::ssize(base.faults),
                                 scenario.faults.end());
  for (const std::vector<Fault>& faults : simpler_faults(drawn)) {
    scenarios.push_back(with_drawn_faults(base, scenario, faults));
  }
  for (const Cluster& cluster : smaller_clusters(base.cluster, scenario.cluster)) {
    std::vector<Fault> faults = drawn;
    for (Fault& fault : faults) retarget(cluster, fault);
    scenarios.emplace_back(with_drawn_faults(base, scenario, faults)).cluster = cluster;
  }
  if (scenario.seed != base.seed) scenarios.emplace_back(scenario).seed = base.seed;
  return scenarios;
}

std::string fault_text(const Fault& fault) { return fault_line(fault); }

}  // namespace meseta::test::internal
