#include "planning/questions/compaction.hpp"

#include <algorithm>
#include <numeric>
#include <span>

#include "engine/base/choices.hpp"
#include "engine/base/try.hpp"
#include "engine/demand/copy.hpp"
#include "model/components/unwrap.hpp"
#include "planning/moves/moves.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/first_true.hpp"
#include "planning/questions/pending_run.hpp"

namespace meseta::planning {

namespace {

constexpr Site kCompactionOrder{"plan.compaction_order"};
// When the cluster has to grow, the search uses steps of about 1/128 of its size. Finer steps are
// not worthwhile, because such large runs are slow and the seeds differ by more than one step.
constexpr std::uint32_t kCopiedStepsMin = 128;

// Returns the agent indices in a random order, which is different for each seed and for each copy
// of the cluster.
std::vector<std::uint32_t> shuffled_agents(std::uint32_t agents, std::uint64_t seed,
                                           std::uint32_t copy) {
  const Choices choices(seed);
  std::vector<std::uint32_t> order(agents);
  std::iota(order.begin(), order.end(), 0U);
  for (std::uint32_t i = 1; i < agents; ++i) {
    std::swap(order[i], order[choices.below(i + 1, kCompactionOrder, copy, i)]);
  }
  return order;
}

// Returns the scenario with `count` agents: as many whole copies of the cluster as fit into
// `count`, plus a random subset of one more copy.
Scenario with_first_agents(Scenario scenario, std::uint32_t count) {
  const std::uint32_t present = agent_count(scenario);
  const std::uint32_t whole = count / present;
  const std::vector<std::uint32_t> order = shuffled_agents(present, scenario.seed, whole);
  std::vector<bool> dropped(present, true);
  for (std::uint32_t i = 0; i < count % present; ++i) dropped[order[i]] = false;
  if (whole == 0) {
    move_faults_off(scenario, dropped);
    remove_agents(scenario, dropped);
    return scenario;
  }
  auto first = dropped.begin();
  for (std::uint32_t i = 0; i < scenario.cluster.size(); ++i) {
    const std::uint32_t members = scenario.cluster[i].count;
    const auto more = static_cast<std::uint32_t>(std::count(first, first + members, false));
    first += members;
    resize_class(scenario, i, whole * members + more);
  }
  return scenario;
}

// Removes the tasks that no agent could run even if it were empty, and returns their number.
std::uint64_t drop_unplaceable_tasks(ClusterState& state) {
  std::vector<bool> possible(state.shapes.size());
  const auto could_run = [&](std::uint32_t index, std::uint32_t agent) {
    const ClusterState::Shape& shape = state.shapes[index];
    const ClusterState::Host& host = state.agents[agent];
    return host.offered && state.suits(shape, agent) &&
           copy_of(shape.needs, usable_by(host.total, state.tenants[shape.tenant].role), 0);
  };
  for (const ClusterState::Task& task : state.tasks) {
    if (!possible[task.shape]) possible[task.shape] = could_run(task.shape, task.agent);
  }
  for (std::uint32_t shape = 0; shape < possible.size(); ++shape) {
    for (std::uint32_t agent = 0; agent < state.agents.size() && !possible[shape]; ++agent) {
      possible[shape] = could_run(shape, agent);
    }
  }
  return std::erase_if(state.tasks, [&](const auto& task) {
    return !possible[task.shape] && !state.rules(state.shapes[task.shape].kind).every_agent;
  });
}

}  // namespace

Result<Compaction> compact_simulated(const RunPlan& plan, std::uint64_t seed,
                                     const CompactionRules& rules) {
  Scenario scenario = plan.scenario;
  scenario.seed = seed;
  for (TraceSpec& trace : scenario.traces) {
    for (TraceJob& job : trace.jobs) job.agent.clear();
  }
  PendingOptions options{.wait = rules.wait,
                         .again = plan.again + " --seed " + std::to_string(seed)};
  const auto whole = count_pending(scenario, options);
  TRY(whole);
  Compaction found{.tasks = whole->submitted - whole->hopeless,
                   .hopeless = whole->hopeless,
                   .pending = whole->pending - whole->hopeless};
  found.allowed = found.tasks * rules.pending_per_million / 1'000'000;
  options.whole = &*whole;
  options.allowed = found.allowed + found.hopeless;

  const std::uint32_t present = agent_count(scenario);
  const std::string again = options.again;
  const auto holds = [&](std::uint32_t agents) -> Result<bool> {
    if (agents == present) return found.pending <= found.allowed;
    options.again = again + ", with " + std::to_string(agents) + " agents";
    return count_pending(with_first_agents(scenario, agents), options)
        .transform([&](const auto& run) { return run.pending <= options.allowed; });
  };
  std::uint32_t too_few = 0;
  std::uint32_t enough = present;
  for (;; enough = std::min(2 * enough, rules.copies_max * present)) {
    const Result<bool> held = holds(enough);
    TRY(held);
    if (*held) break;
    if (enough == rules.copies_max * present) return found;
    too_few = enough;
  }
  const std::uint32_t step = std::max(too_few / kCopiedStepsMin, 1U);
  const auto agents_at = [&](std::int64_t index) {
    return std::min(too_few + step * static_cast<std::uint32_t>(index + 1), enough);
  };
  const auto first =
      first_true((enough - too_few - 1) / step, std::nullopt, [&](std::int64_t index) {
        return agents_at(index) == enough ? Result<bool>(true) : holds(agents_at(index));
      });
  TRY(first);
  found.agents = agents_at(*first);
  for (const AgentClass& agents : with_first_agents(scenario, found.agents).cluster) {
    found.by_class.push_back(agents.count);
  }
  return found;
}

Compaction compact_recorded(ClusterState state, std::uint64_t seed, const CompactionRules& rules) {
  Compaction found{.by_class = std::vector<std::uint32_t>(state.scenario.cluster.size()),
                   .hopeless = drop_unplaceable_tasks(state)};
  for (ClusterState::Host& host : state.agents) {
    host.free = host.total;
    host.overcommitted = false;
  }
  std::vector<std::uint32_t> waiting;
  for (std::uint32_t index = 0; index < state.tasks.size(); ++index) {
    ClusterState::Task& task = state.tasks[index];
    if (state.rules(state.shapes[task.shape].kind).every_agent) {
      ClusterState::Host& host = state.agents[task.agent];
      task.held = state.take(task.shape, host.free).value_or(Resources());
      continue;
    }
    task.agent = kNowhere;
    task.held = {};
    waiting.push_back(index);
  }
  found.tasks = waiting.size();
  found.allowed = found.tasks * rules.pending_per_million / 1'000'000;
  const auto present = static_cast<std::uint32_t>(state.agents.size());
  const std::vector<std::uint32_t> order = shuffled_agents(present, seed, 0);
  Arrangement cluster(state);
  const auto unplaced_without = [&](std::span<const std::uint32_t> agents,
                                    std::uint64_t tolerated) {
    cluster.roll_back(0);
    return lose(cluster, agents, {.unplaced_max = tolerated, .gone = true}, waiting).unplaced;
  };
  found.pending = unplaced_without({}, found.tasks);
  found.allowed = std::max(found.allowed, found.pending);
  const auto holds = [&](std::int64_t index) -> Result<bool> {
    const auto removed = std::span(order).subspan(static_cast<std::size_t>(index) + 1);
    return removed.empty() || unplaced_without(removed, found.allowed) <= found.allowed;
  };
  found.agents =
      1 + static_cast<std::uint32_t>(unwrap(first_true(present - 1, std::nullopt, holds)));
  for (std::uint32_t i = 0; i < found.agents; ++i)
    ++found.by_class[state.agents[order[i]].of_class];
  return found;
}

}  // namespace meseta::planning
