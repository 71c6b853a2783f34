#include "planning/search/supplies.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>

namespace meseta::planning {

namespace {

// These limits restrict the number of supplies. Higher limits would improve the lower bound a
// little, but make it much slower to compute.
constexpr std::size_t kSupplyGroupsMax = 24;
constexpr std::size_t kSupplyShapesMax = 12;
constexpr std::size_t kSupplyDomainsMax = 8;
constexpr std::size_t kSupplyEntriesMax = 20'000'000;
constexpr std::int64_t kAnyNumberOfTasks = 1'000'000'000;

// Returns the indices of the `count` largest positive values, with the largest value first.
std::vector<std::uint32_t> foremost(const std::vector<double>& values, std::size_t count) {
  std::vector<std::uint32_t> indices;
  for (std::uint32_t i = 0; i < values.size(); ++i) {
    if (values[i] > 0) indices.push_back(i);
  }
  std::ranges::stable_sort(indices, std::greater<>(), [&](std::uint32_t i) { return values[i]; });
  indices.resize(std::min(indices.size(), count));
  return indices;
}

std::int64_t times_within(const Quantities& needs, const Quantities& room) {
  std::int64_t times = kAnyNumberOfTasks;
  needs.for_each([&](const ResourceName& name, Quantity amount) {
    times = std::min(times, room.get(name).milli / amount.milli);
  });
  return times;
}

class SupplyFinder {
 public:
  SupplyFinder(const Arrangement& cluster, const Reach& reach, const Survival& survival,
               std::uint64_t tolerated)
      : cluster_(cluster),
        state_(cluster.state()),
        reach_(reach),
        survival_(survival),
        tolerated_(tolerated),
        tasks_(state_.shapes.size()) {
    for (std::uint32_t task = 0; task < state_.tasks.size(); ++task) {
      const std::uint32_t shape = cluster.shape_of(task);
      if (!cluster.rules_of(task).every_agent && !reach.agents_of(shape).empty())
        tasks_[shape].push_back(task);
    }
    for (const ClusterState::Shape& shape : state_.shapes) {
      needs_.push_back(shape.needs.resources.scalars());
      largest_ = largest_.max(needs_.back());
    }
    for (std::uint32_t agent = 0; agent < state_.agents.size(); ++agent) {
      free_.push_back(cluster.open(agent) ? cluster.free(agent).scalars() : Quantities());
    }
    std::vector<double> sizes;
    for (const FailureDomains::Domain& domain : survival.domains) {
      const bool shared = survival.shared_domain[domain.agents.front()] != kNowhere;
      sizes.push_back(shared ? static_cast<double>(domain.agents.size()) : 0);
    }
    for (const std::uint32_t domain : foremost(sizes, kSupplyDomainsMax)) {
      std::vector<bool>& enters = enters_[domain];
      for (const Reach::Group& group : reach.groups) {
        enters.push_back(std::ranges::any_of(group.agents, [&](std::uint32_t agent) {
          return survival.shared_domain[agent] == domain;
        }));
      }
    }
  }

  std::vector<Supply> find() {
    std::vector<double> by_group(reach_.groups.size());
    std::vector<std::uint32_t> examples(reach_.groups.size());
    for (std::uint32_t shape = 0; shape < tasks_.size(); ++shape) {
      by_group[reach_.group_of[shape]] += static_cast<double>(tasks_[shape].size());
      if (!tasks_[shape].empty()) examples[reach_.group_of[shape]] = shape;
    }
    Selection all(free_.size());
    for (const std::uint32_t group : foremost(by_group, by_group.size())) {
      for (const std::uint32_t agent : reach_.groups[group].agents) all[agent] = true;
    }
    add_resources(all, "");
    for (const std::uint32_t group : foremost(by_group, kSupplyGroupsMax)) {
      if (reach_.groups[group].has != all)
        add_resources(reach_.groups[group].has, like(examples[group]));
    }
    add_large_tasks();
    add_lone_tasks();
    return std::move(found_);
  }

 private:
  using Amount = std::function<std::int64_t(std::uint32_t)>;

  [[nodiscard]] std::string like(std::uint32_t shape) const {
    return " for tasks like " + task_words(state_, tasks_[shape].front());
  }
  [[nodiscard]] std::int64_t slots(std::uint32_t agent) const {
    return cluster_.slots(agent).value_or(kAnyNumberOfTasks);
  }

  void add_resources(const Selection& agents, const std::string& whom) {
    largest_.for_each([&](const ResourceName& name, Quantity /*amount*/) {
      add(
          agents, std::string(name.view()) + whom,
          [&](std::uint32_t shape) { return needs_[shape].get(name).milli; },
          [&](std::uint32_t agent) { return free_[agent].get(name).milli; });
    });
    add(
        agents, "room" + whom, [](std::uint32_t) { return 1; },
        [&](std::uint32_t agent) { return slots(agent); });
  }

  // Adds supplies that count large tasks. For a given shape, an agent can hold only a whole number
  // of the tasks that are at least as large as that shape.
  void add_large_tasks() {
    std::map<std::pair<std::uint32_t, Quantities>, std::uint32_t> firsts;
    std::vector<double> filled(tasks_.size());
    for (std::uint32_t shape = 0; shape < tasks_.size(); ++shape) {
      if (tasks_[shape].empty()) continue;
      const Quantities room = state_.agents[reach_.agents_of(shape).front()].total.scalars();
      const auto times = static_cast<double>(1 + times_within(needs_[shape], room));
      filled[firsts.try_emplace({reach_.group_of[shape], needs_[shape]}, shape).first->second] +=
          static_cast<double>(tasks_[shape].size()) / times / times;
    }
    for (const std::uint32_t shape : foremost(filled, kSupplyShapesMax)) {
      add(
          reach_.groups[reach_.group_of[shape]].has, "room" + like(shape),
          [&](std::uint32_t other) { return needs_[other].contains(needs_[shape]) ? 1 : 0; },
          [&](std::uint32_t agent) {
            return std::min(slots(agent), times_within(needs_[shape], free_[agent]));
          });
    }
  }

  // Adds supplies for tasks of which an agent can run only one copy, because of host ports or
  // anti-affinity.
  void add_lone_tasks() {
    const placement::RuleIndex& rule_index = cluster_.rule_index();
    std::vector<double> counts(tasks_.size());
    for (std::uint32_t shape = 0; shape < tasks_.size(); ++shape) {
      const placement::Rules& rules = state_.rules(state_.shapes[shape].kind);
      if (rules.host_ports.empty() && rules.anti_affinity.empty()) continue;
      counts[shape] = static_cast<double>(tasks_[shape].size()) /
                      static_cast<double>(1 + reach_.agents_of(shape).size());
    }
    for (const std::uint32_t shape : foremost(counts, kSupplyShapesMax)) {
      const std::uint32_t kind = state_.shapes[shape].kind;
      const placement::Rules& rules = state_.rules(kind);
      const auto apart = std::ranges::find_if(rules.anti_affinity, [&](const auto& others) {
        return std::ranges::binary_search(rule_index.kinds_of(others.tasks), kind);
      });
      const auto room = [&](std::uint32_t agent) -> std::int64_t {
        const std::int64_t times =
            std::min(slots(agent), times_within(needs_[shape], free_[agent]));
        if (rules.host_ports.empty() && (apart == rules.anti_affinity.end() ||
                                         rule_index.property(agent, apart->per) == nullptr)) {
          return times;
        }
        const auto is_one = [&](std::uint32_t task) { return cluster_.shape_of(task) == shape; };
        return times == 0 || std::ranges::any_of(cluster_.tasks_on(agent), is_one) ? 0 : 1;
      };
      add(
          reach_.groups[reach_.group_of[shape]].has, "room" + like(shape) + ", one on each agent",
          [&](std::uint32_t other) { return other == shape ? 1 : 0; }, room);
    }
  }

  // Adds the supplies for the tasks that can run only on `agents`, both without a failure and after
  // the loss of a failure domain. `of_shape` returns what a task needs, and `of_agent` what an
  // agent has free.
  void add(const Selection& agents, const std::string& what, const Amount& of_shape,
           const Amount& of_agent) {
    if (found_.size() * agents.size() > kSupplyEntriesMax) return;
    std::vector<bool> within;
    within.reserve(reach_.groups.size());
    for (const Reach::Group& group : reach_.groups) {
      within.push_back(
          std::ranges::all_of(group.agents, [&](std::uint32_t agent) { return agents[agent]; }));
    }
    std::vector<double> weights(tasks_.size());
    std::int64_t unit = 0;
    for (std::uint32_t shape = 0; shape < tasks_.size(); ++shape) {
      if (tasks_[shape].empty() || !within[reach_.group_of[shape]]) continue;
      weights[shape] = static_cast<double>(of_shape(shape));
      unit = std::gcd(unit, of_shape(shape));
    }
    if (unit == 0) return;
    std::vector<double> room(agents.size());
    for (std::uint32_t agent = 0; agent < agents.size(); ++agent) {
      const std::int64_t amount = agents[agent] ? of_agent(agent) : 0;
      room[agent] = static_cast<double>(amount - amount % unit);
    }
    count({.gives = room, .what = what}, weights, kNowhere);
    for (const auto& [domain, enters] : enters_) {
      count({.gives = room, .what = what + " " + survival_.after(domain)}, weights, domain);
    }
    if (survival_.domains.size() == enters_.size()) return;
    count({.gives = room,
           .less_a_domain = true,
           .what = what + " after the loss of one " + survival_.noun},
          weights, kNowhere);
  }

  void count(Supply supply, const std::vector<double>& weights, std::uint32_t lost) {
    const auto is_lost = [&](std::uint32_t agent) {
      return lost != kNowhere && agent != kNowhere && survival_.shared_domain[agent] == lost;
    };
    for (std::uint32_t shape = 0; shape < tasks_.size(); ++shape) {
      if (weights[shape] == 0) continue;
      const bool can_be_lost =
          supply.less_a_domain || (lost != kNowhere && enters_[lost][reach_.group_of[shape]]);
      for (const std::uint32_t task : tasks_[shape]) {
        const std::uint32_t agent = cluster_.agent_of(task);
        if (survival_.excused[task] && (can_be_lost || is_lost(agent))) continue;
        supply.needs += weights[shape];
        if (agent != kNowhere) supply.gives[agent] += weights[shape];
      }
    }
    if (std::uint64_t left = tolerated_; left > 0) {
      for (const std::uint32_t shape : foremost(weights, left)) {
        const std::uint64_t some = std::min<std::uint64_t>(left, tasks_[shape].size());
        supply.needs -= weights[shape] * static_cast<double>(some);
        left -= some;
      }
    }
    for (std::uint32_t agent = 0; agent < free_.size(); ++agent) {
      supply.gives[agent] = is_lost(agent) ? 0 : std::min(supply.gives[agent], supply.needs);
    }
    if (supply.needs > 0) found_.push_back(std::move(supply));
  }

  const Arrangement& cluster_;
  const ClusterState& state_;
  const Reach& reach_;
  const Survival& survival_;
  std::uint64_t tolerated_;
  // For each shape, the tasks that have this shape.
  std::vector<std::vector<std::uint32_t>> tasks_;
  // For each shape, the resources that one task needs.
  std::vector<Quantities> needs_;
  Quantities largest_;
  std::vector<Quantities> free_;  // For each agent, its free resources.
  // For each failure domain that gets its own supplies, whether each Reach group has an agent in
  // that domain.
  std::map<std::uint32_t, std::vector<bool>> enters_;
  std::vector<Supply> found_;
};

}  // namespace

double Supply::surplus(const Selection& chosen, const Survival& survival) const {
  double sum = 0;
  for (std::size_t agent = 0; agent < gives.size(); ++agent)
    sum += chosen[agent] ? gives[agent] : 0;
  double largest = 0;
  for (std::size_t i = 0; less_a_domain && i < survival.domains.size(); ++i) {
    double part = 0;
    for (const std::uint32_t agent : survival.domains[i].agents)
      part += chosen[agent] ? gives[agent] : 0;
    largest = std::max(largest, part);
  }
  return sum - largest - needs * (1 - 1e-12);
}

std::vector<Supply> supplies_of(const Arrangement& cluster, const Reach& reach,
                                const Survival& survival, std::uint64_t tolerated) {
  return SupplyFinder(cluster, reach, survival, tolerated).find();
}

}  // namespace meseta::planning
