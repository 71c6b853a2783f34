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
std::vector<std::uint32_t> largest_indices(const std::vector<double>& values, std::size_t count) {
  std::vector<std::uint32_t> indices;
  for (std::uint32_t i = 0; i < values.size(); ++i) {
    if (values[i] > 0) indices.push_back(i);
  }
  std::ranges::stable_sort(indices, std::greater<>(), [&](std::uint32_t i) { return values[i]; });
  indices.resize(std::min(indices.size(), count));
  return indices;
}

std::int64_t copies_within(const Quantities& needs, const Quantities& capacity) {
  std::int64_t times = kAnyNumberOfTasks;
  needs.for_each([&](const ResourceName& name, Quantity amount) {
    times = std::min(times, capacity.get(name).milli / amount.milli);
  });
  return times;
}

class SupplyFinder {
 public:
  SupplyFinder(const Arrangement& cluster, const EligibleAgents& reach,
               const DomainLossCheck& survival, std::uint64_t tolerated)
      : cluster_(cluster),
        state_(cluster.state()),
        reach_(reach),
        survival_(survival),
        unplaced_max_(tolerated),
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
      free_.push_back(cluster.is_open(agent) ? cluster.free(agent).scalars() : Quantities());
    }
    std::vector<double> sizes;
    for (const FailureDomains::Domain& domain : survival.domains) {
      const bool shared = survival.shared_domain[domain.agents.front()] != kNowhere;
      sizes.push_back(shared ? static_cast<double>(domain.agents.size()) : 0);
    }
    for (const std::uint32_t domain : largest_indices(sizes, kSupplyDomainsMax)) {
      std::vector<bool>& enters = groups_in_domain_[domain];
      for (const EligibleAgents::Group& group : reach.groups) {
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
    for (const std::uint32_t group : largest_indices(by_group, by_group.size())) {
      for (const std::uint32_t agent : reach_.groups[group].agents) all[agent] = true;
    }
    add_resources(all, "");
    for (const std::uint32_t group : largest_indices(by_group, kSupplyGroupsMax)) {
      if (reach_.groups[group].has != all)
        add_resources(reach_.groups[group].has, example_text(examples[group]));
    }
    add_large_tasks();
    add_lone_tasks();
    return std::move(found_);
  }

 private:
  using Amount = std::function<std::int64_t(std::uint32_t)>;

  [[nodiscard]] std::string example_text(std::uint32_t shape) const {
    return " for tasks like " + task_label(state_, tasks_[shape].front());
  }
  [[nodiscard]] std::int64_t slots(std::uint32_t agent) const {
    return cluster_.free_slots(agent).value_or(kAnyNumberOfTasks);
  }

  void add_resources(const Selection& agents, const std::string& name_suffix) {
    largest_.for_each([&](const ResourceName& name, Quantity /*amount*/) {
      add(
          agents, std::string(name.view()) + name_suffix,
          [&](std::uint32_t shape) { return needs_[shape].get(name).milli; },
          [&](std::uint32_t agent) { return free_[agent].get(name).milli; });
    });
    add(
        agents, "capacity" + name_suffix, [](std::uint32_t) { return 1; },
        [&](std::uint32_t agent) { return slots(agent); });
  }

  // Adds supplies that count large tasks. For a given shape, an agent can hold only a whole number
  // of the tasks that are at least as large as that shape.
  void add_large_tasks() {
    std::map<std::pair<std::uint32_t, Quantities>, std::uint32_t> firsts;
    std::vector<double> filled(tasks_.size());
    for (std::uint32_t shape = 0; shape < tasks_.size(); ++shape) {
      if (tasks_[shape].empty()) continue;
      const Quantities capacity = state_.agents[reach_.agents_of(shape).front()].total.scalars();
      const auto times = static_cast<double>(1 + copies_within(needs_[shape], capacity));
      filled[firsts.try_emplace({reach_.group_of[shape], needs_[shape]}, shape).first->second] +=
          static_cast<double>(tasks_[shape].size()) / times / times;
    }
    for (const std::uint32_t shape : largest_indices(filled, kSupplyShapesMax)) {
      add(
          reach_.groups[reach_.group_of[shape]].has, "capacity" + example_text(shape),
          [&](std::uint32_t other) { return needs_[other].contains(needs_[shape]) ? 1 : 0; },
          [&](std::uint32_t agent) {
            return std::min(slots(agent), copies_within(needs_[shape], free_[agent]));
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
    for (const std::uint32_t shape : largest_indices(counts, kSupplyShapesMax)) {
      const std::uint32_t kind = state_.shapes[shape].kind;
      const placement::Rules& rules = state_.rules(kind);
      const auto apart = std::ranges::find_if(rules.anti_affinity, [&](const auto& others) {
        return std::ranges::binary_search(rule_index.kinds_of(others.tasks), kind);
      });
      const auto capacity = [&](std::uint32_t agent) -> std::int64_t {
        const std::int64_t times =
            std::min(slots(agent), copies_within(needs_[shape], free_[agent]));
        if (rules.host_ports.empty() && (apart == rules.anti_affinity.end() ||
                                         rule_index.property(agent, apart->per) == nullptr)) {
          return times;
        }
        const auto is_one = [&](std::uint32_t task) { return cluster_.shape_of(task) == shape; };
        return times == 0 || std::ranges::any_of(cluster_.tasks_on(agent), is_one) ? 0 : 1;
      };
      add(
          reach_.groups[reach_.group_of[shape]].has,
          "capacity" + example_text(shape) + ", one on each agent",
          [&](std::uint32_t other) { return other == shape ? 1 : 0; }, capacity);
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
    for (const EligibleAgents::Group& group : reach_.groups) {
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
    std::vector<double> capacity(agents.size());
    for (std::uint32_t agent = 0; agent < agents.size(); ++agent) {
      const std::int64_t amount = agents[agent] ? of_agent(agent) : 0;
      capacity[agent] = static_cast<double>(amount - amount % unit);
    }
    count({.per_agent = capacity, .what = what}, weights, kNowhere);
    for (const auto& [domain, enters] : groups_in_domain_) {
      count({.per_agent = capacity, .what = what + " " + survival_.after_loss_text(domain)},
            weights, domain);
    }
    if (survival_.domains.size() == groups_in_domain_.size()) return;
    count({.per_agent = capacity,
           .survives_domain_loss = true,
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
          supply.survives_domain_loss ||
          (lost != kNowhere && groups_in_domain_[lost][reach_.group_of[shape]]);
      for (const std::uint32_t task : tasks_[shape]) {
        const std::uint32_t agent = cluster_.agent_of(task);
        if (survival_.exempt[task] && (can_be_lost || is_lost(agent))) continue;
        supply.needs += weights[shape];
        if (agent != kNowhere) supply.per_agent[agent] += weights[shape];
      }
    }
    if (std::uint64_t left = unplaced_max_; left > 0) {
      for (const std::uint32_t shape : largest_indices(weights, left)) {
        const std::uint64_t some = std::min<std::uint64_t>(left, tasks_[shape].size());
        supply.needs -= weights[shape] * static_cast<double>(some);
        left -= some;
      }
    }
    for (std::uint32_t agent = 0; agent < free_.size(); ++agent) {
      supply.per_agent[agent] =
          is_lost(agent) ? 0 : std::min(supply.per_agent[agent], supply.needs);
    }
    if (supply.needs > 0) found_.push_back(std::move(supply));
  }

  const Arrangement& cluster_;
  const ClusterState& state_;
  const EligibleAgents& reach_;
  const DomainLossCheck& survival_;
  std::uint64_t unplaced_max_;
  // For each shape, the tasks that have this shape.
  std::vector<std::vector<std::uint32_t>> tasks_;
  // For each shape, the resources that one task needs.
  std::vector<Quantities> needs_;
  Quantities largest_;
  std::vector<Quantities> free_;  // For each agent, its free resources.
  // For each failure domain that gets its own supplies, whether each EligibleAgents group has an
  // agent in that domain.
  std::map<std::uint32_t, std::vector<bool>> groups_in_domain_;
  std::vector<Supply> found_;
};

}  // namespace

double Supply::surplus(const Selection& chosen, const DomainLossCheck& survival) const {
  double sum = 0;
  for (std::size_t agent = 0; agent < per_agent.size(); ++agent)
    sum += chosen[agent] ? per_agent[agent] : 0;
  double largest = 0;
  for (std::size_t i = 0; survives_domain_loss && i < survival.domains.size(); ++i) {
    double part = 0;
    for (const std::uint32_t agent : survival.domains[i].agents)
      part += chosen[agent] ? per_agent[agent] : 0;
    largest = std::max(largest, part);
  }
  return sum - largest - needs * (1 - 1e-12);
}

std::vector<Supply> supplies_of(const Arrangement& cluster, const EligibleAgents& reach,
                                const DomainLossCheck& survival, std::uint64_t tolerated) {
  return SupplyFinder(cluster, reach, survival, tolerated).find();
}

}  // namespace meseta::planning
