#include "planning/search/purchase.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "planning/search/agent_facts.hpp"
#include "planning/search/selection_search.hpp"
#include "planning/search/tight_packing.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::uint32_t kBoughtAgentsMax = 1'000'000;
// The number of spare agents that a search starts with over all classes, in addition to twice the
// number that the linear program suggests.
constexpr std::size_t kExtraSpares = 1'000;
constexpr std::size_t kSparesMax = 200'000;

ClusterState with_spares(ClusterState state, const Mix& spares) {
  for (std::uint32_t i = 0; i < spares.size(); ++i) {
    for (std::uint32_t n = 0; n < spares[i]; ++n) state.add_spare(i);
  }
  return state;
}

// Buyer runs one search for a purchase, with a limited number of spare agents to choose from. The
// lower bound that it computes is valid for any number of new agents.
class Buyer {
 public:
  Buyer(const ClusterState& state, const Purchase::Options& options, const Mix& spares)
      : options_(options),
        spares_(spares),
        state_(with_spares(state, spares)),
        cluster_(state_),
        reach_(reach_with_spares()),
        survival_(state_, options.domains) {
    choose_agents();
    evict_movable_tasks();
  }

  // Returns, for each class, the number of agents in the solution of the linear program, ignoring
  // failure domains.
  std::vector<double> estimate() {
    for (const std::uint32_t agent : choice_.optional) cluster_.add(agent);
    const Candidates all = candidates(DomainLossCheck(state_, {}));
    Effort effort{100'000'000};
    const std::vector<double> mix = all.covering.relax(all.covering.range, effort).mix;
    std::vector<double> by_class(spares_.size());
    for (std::size_t j = 0; j < mix.size(); ++j)
      by_class[state_.agents[all.columns[j][0]].of_class] += mix[j];
    return by_class;
  }

  Purchase run() {
    if (!found_.failure.empty()) return std::move(found_);
    const Arrangement::Mark bare = cluster_.mark();
    for (const std::uint32_t agent : choice_.optional) cluster_.add(agent);
    if (!survival_.domains.empty()) {
      const Arrangement::Mark empty = cluster_.mark();
      pack_tightly(cluster_, reach_, tasks_);
      found_.exposed = survival_.exempt_unplaceable(cluster_, reach_, true);
      cluster_.roll_back(empty);
    }
    const Candidates all = candidates(survival_);
    cluster_.roll_back(bare);
    SelectionSearch search(
        {cluster_, reach_, survival_, all},
        {std::bind_front(&Buyer::quick_test, this), std::bind_front(&Buyer::thorough_test, this),
         true, options_.effort_percent});
    search.run();
    found_.bound = std::min(kBeyondAllPrices,
                            search.bound() + options_.choice.price_of(by_class(choice_.fixed)));
    if (search.best()) {
      describe(*search.best());
    } else {
      found_.failure = search.failure();
    }
    return std::move(found_);
  }

 private:
  // Adds the agent to the cluster. Returns false if the agent is too small for the tasks that run
  // on every agent. Quotas and rules about other tasks are ignored here, because they depend on
  // which other agents are chosen.
  bool try_add_agent(std::uint32_t agent) {
    const auto lacks_room = [&](std::uint32_t shape) {
      const ClusterState::Shape& wanted = state_.shapes[shape];
      const auto is_one = [&](std::uint32_t task) { return cluster_.shape_of(task) == shape; };
      if (!state_.suits(wanted, agent) ||
          cluster_.rule_index().static_violation(wanted.kind, agent) ||
          std::ranges::any_of(cluster_.tasks_on(agent), is_one)) {
        return false;
      }
      const auto violation = cluster_.violation(shape, agent);
      return !cluster_.resources_for(shape, agent) ||
             (violation && violation->rule < placement::Rule::Spread);
    };
    if (cluster_.add(agent) || std::ranges::none_of(cluster_.every_agent_shapes(), lacks_room))
      return true;
    found_.too_small.insert(state_.agents[agent].of_class);
    return false;
  }

  EligibleAgents reach_with_spares() {
    const Arrangement::Mark before = cluster_.mark();
    for (std::uint32_t agent = 0; agent < state_.agents.size(); ++agent) {
      const Arrangement::Mark mark = cluster_.mark();
      if (state_.agents[agent].spare && !try_add_agent(agent)) cluster_.roll_back(mark);
      usable_.push_back(cluster_.rule_index().standing(agent) == placement::Standing::Open);
    }
    EligibleAgents reach(cluster_);
    cluster_.roll_back(before);
    return reach;
  }

  [[nodiscard]] Mix by_class(const Selection& chosen) const {
    Mix mix(spares_.size());
    for (std::size_t agent = 0; agent < chosen.size(); ++agent)
      mix[state_.agents[agent].of_class] += chosen[agent] ? 1U : 0U;
    return mix;
  }

  // Returns true if no agent other than the task's current agent can run the task.
  [[nodiscard]] bool is_pinned(std::uint32_t task) const {
    const auto is_own = [&](std::uint32_t agent) { return agent == state_.tasks[task].agent; };
    return !cluster_.rules_of(task).every_agent &&
           std::ranges::all_of(reach_.agents_of(cluster_.shape_of(task)), is_own);
  }

  void choose_agents() {
    const MixRange& range = options_.choice.range;
    choice_.prices = options_.choice.prices;
    for (std::uint32_t agent = 0; agent < state_.agents.size(); ++agent) {
      const ClusterState::Host& host = state_.agents[agent];
      choice_.fixed.push_back(!host.spare &&
                              (options_.kept[agent] || range.least[host.of_class] > 0 ||
                               std::ranges::any_of(cluster_.tasks_on(agent),
                                                   std::bind_front(&Buyer::is_pinned, this))));
    }
    Mix counts = by_class(choice_.fixed);
    for (std::uint32_t agent = 0; agent < state_.agents.size(); ++agent) {
      const std::uint32_t of_class = state_.agents[agent].of_class;
      if (choice_.fixed[agent]) continue;
      if (!cluster_.is_gone(agent)) cluster_.remove(agent);
      const Arrangement::Mark mark = cluster_.mark();
      if (usable_[agent] && try_add_agent(agent) && ++counts[of_class] <= range.most[of_class])
        choice_.optional.push_back(agent);
      cluster_.roll_back(mark);
    }
  }

  void evict_movable_tasks() {
    for (std::uint32_t task = 0; task < state_.tasks.size(); ++task) {
      if (cluster_.rules_of(task).every_agent) continue;
      if (const std::uint32_t agent = cluster_.agent_of(task); agent != kNowhere) {
        if (options_.kept[agent] || is_pinned(task)) continue;
        cluster_.evict(task);
      }
      tasks_.push_back(task);
    }
    for (std::uint32_t task = 0; task < state_.tasks.size(); ++task) {
      const ClusterState::Task& one = state_.tasks[task];
      if (one.agent == kNowhere && is_pinned(task)) {
        found_.failure = "no agent class is both suitable and large enough for " + one.name;
        found_.bound = kBeyondAllPrices;
        return;
      }
      if (one.agent != kNowhere || one.home == kNowhere || cluster_.is_gone(one.home) ||
          cluster_.put(task, one.home)) {
        continue;
      }
      found_.failure = one.name + " must run on " + state_.agents[one.home].name + ": " +
                       unfit_text(count_unfit(cluster_, one.shape, one.home));
      found_.bound = kBeyondAllPrices;
      return;
    }
  }

  Candidates candidates(const DomainLossCheck& survival) {
    Candidates all(cluster_, reach_, survival, choice_);
    for (std::size_t j = 0; j < all.columns.size(); ++j) {
      const ClusterState::Host& last = state_.agents[all.columns[j].back()];
      if (!last.spare) continue;
      all.covering.range.most[j] += options_.choice.range.most[last.of_class] -
                                    state_.scenario.cluster[last.of_class].count -
                                    spares_[last.of_class];
    }
    return all;
  }

  // Adds the chosen agents to the cluster. Returns false if one of them cannot start all the tasks
  // that run on every agent.
  bool add_chosen(const Selection& chosen) {
    return std::ranges::all_of(choice_.optional, [&](std::uint32_t agent) {
      return !chosen[agent] || cluster_.add(agent);
    });
  }

  void quick_test(PackingAttempt& attempt) {
    if (!add_chosen(attempt.chosen()))
      return attempt.fail("a quota or a placement rule blocks a task that must run on every agent");
    Moves moves = attempt.pack(tasks_);
    if (attempt.handle_unplaced(unplaced_tasks(moves))) attempt.try_losses();
    if (attempt.is_ok()) found_.moves = std::move(moves.all);
  }

  bool thorough_test(const Selection& chosen, ExhaustiveSearch::Proof& proof) {
    if (!add_chosen(chosen)) {
      // This is no proof, because the tasks that run on every agent might be allowed once the other
      // tasks are placed.
      proof.incomplete = true;
      return false;
    }
    return ExhaustiveSearch(cluster_, survival_.exempt, proof)
        .place(tasks_, 0, [&](const auto& moves) {
          if (!survival_.survives_all_losses(cluster_, proof)) return false;
          found_.moves = moves;
          return true;
        });
  }

  void describe(const Selection& chosen) {
    add_chosen(chosen);
    for (const Move& move : found_.moves) CHECK(cluster_.put(move.task, move.to));
    found_.held_back = survival_.held_back(cluster_);
    found_.list_agents(cluster_, chosen, options_.choice);
  }

  const Purchase::Options& options_;
  Purchase found_;
  Mix spares_;
  ClusterState state_;
  Arrangement cluster_;
  // For each agent, whether it accepts tasks. A new agent must also be large enough for the tasks
  // that run on every agent.
  Selection usable_;
  EligibleAgents reach_;
  DomainLossCheck survival_;
  Candidates::Options choice_;
  std::vector<std::uint32_t> tasks_;  // The indices of the tasks that the search must place.
};

Purchase buy_with_enough_spares(const ClusterState& state, const Purchase::Options& options) {
  const std::vector<AgentClass>& classes = state.scenario.cluster;
  const auto spares_of = [&](const std::vector<double>& wanted, std::size_t extra) {
    Mix spares;
    for (std::size_t i = 0; i < classes.size(); ++i) {
      const std::uint32_t most =
          std::max(options.choice.range.most[i], classes[i].count) - classes[i].count;
      spares.push_back(static_cast<std::uint32_t>(std::min(
          {extra + static_cast<std::size_t>(2 * wanted[i]), std::size_t{most}, kSparesMax})));
    }
    return spares;
  };
  std::vector<double> wanted(classes.size());
  const Mix one_each = spares_of(wanted, 1);
  // With this many spare agents per class, each task can have its own agent, and a second agent for
  // the case of a failure. More are never needed.
  const std::size_t plenty = 2 * state.tasks.size() + 1;
  std::size_t extra = std::min(plenty, 2 + kExtraSpares / classes.size());
  if (extra < plenty && std::ranges::max(one_each) > 0) {
    const std::vector<double> alone = Buyer(state, options, one_each).estimate();
    // To survive the loss of a failure domain, the same machines are also needed in other domains.
    // So classes with the same price get spare agents too.
    std::map<std::int64_t, std::pair<double, double>> by_price;
    for (std::size_t i = 0; i < classes.size(); ++i) {
      by_price[options.choice.prices[i]].first += alone[i];
      by_price[options.choice.prices[i]].second += 1;
    }
    for (std::size_t i = 0; i < classes.size(); ++i) {
      const auto [agents, peers] = by_price[options.choice.prices[i]];
      wanted[i] = std::max(alone[i], agents / std::max(1.0, peers / 3) / 2);
    }
  }
  for (;; extra *= 8) {
    const Mix spares = spares_of(wanted, extra);
    Purchase found = Buyer(state, options, spares).run();
    if (found.mix || found.bound == kBeyondAllPrices || extra >= plenty ||
        8 * extra * classes.size() > kSparesMax / 2 || spares == spares_of(wanted, extra + 1)) {
      return found;
    }
  }
}

}  // namespace

bool has_priced_class(const Scenario& scenario) {
  return std::ranges::any_of(scenario.cluster,
                             [](const AgentClass& agents) { return agents.price.has_value(); });
}

Covering choice_of_classes(const Scenario& scenario) {
  const bool priced = has_priced_class(scenario);
  Covering choice;
  for (const AgentClass& agents : scenario.cluster) {
    const bool fixed = is_control_plane(agents) || (priced && !agents.price);
    const std::uint32_t most = std::min(agents.count_max.value_or(kBoughtAgentsMax),
                                        agents.terms.cordoned ? agents.count : kBoughtAgentsMax);
    choice.prices.push_back(priced ? agents.price.value_or(0) : 1);
    choice.range.least.push_back(fixed ? agents.count : 0);
    choice.range.most.push_back(fixed ? agents.count : most);
  }
  return choice;
}

Purchase Purchase::of(const ClusterState& state, const Options& options) {
  Purchase repacked = buy_with_enough_spares(state, options);
  Mix present;
  for (const AgentClass& agents : state.scenario.cluster) present.push_back(agents.count);
  Options keeping = options;
  keeping.kept.assign(options.kept.size(), true);
  if (repacked.price <= options.choice.price_of(present) || keeping.kept == options.kept ||
      !std::ranges::equal(present, options.choice.range.most, std::less_equal<>())) {
    return repacked;
  }
  // Also try to keep all tasks where they are and only add agents. The present placement can be
  // better than any that the search finds, or than any that today's rules allow.
  Purchase added = buy_with_enough_spares(state, keeping);
  if (added.price >= repacked.price ||
      (repacked.mix && added.exposed.size() > repacked.exposed.size()))
    return repacked;
  // If keeping all tasks in place is cheaper than the lower bound for placing them again, that
  // bound is not valid. A mix that keeps only some tasks in place could be cheaper still.
  added.bound = added.price < repacked.bound ? options.choice.price_of(options.choice.range.least)
                                             : std::min(added.bound, repacked.bound);
  added.too_small.merge(repacked.too_small);
  return added;
}

void Purchase::list_agents(const Arrangement& cluster, const Selection& chosen,
                           const Covering& choice) {
  const ClusterState& state = cluster.state();
  mix.emplace(state.scenario.cluster.size());
  for (std::uint32_t agent = 0; agent < chosen.size(); ++agent) {
    const ClusterState::Host& host = state.agents[agent];
    Quantities free = host.total.scalars();
    for (const std::uint32_t task : cluster.tasks_on(agent))
      free -= state.shapes[cluster.held_shape_of(task)].needs.resources.scalars();
    agents.push_back({host.name, host.of_class, chosen[agent], fullness_of(host.total, free)});
    (*mix)[host.of_class] += chosen[agent] ? 1U : 0U;
  }
  price = choice.price_of(*mix);
}

std::string Purchase::too_small_text(const Scenario& scenario) const {
  std::string names = scenario.cluster[*too_small.begin()].name;
  if (too_small.size() > 1) names += " (and " + std::to_string(too_small.size() - 1) + " more)";
  return "Agents of the class " + names +
         " are not an option, as they are too small for the tasks that run on every agent.";
}

void add_growth(ClusterState& state, std::uint64_t per_million) {
  if (per_million == 0) return;
  const ClusterState wider = with_spares(state, Mix(state.scenario.cluster.size(), 1));
  Arrangement cluster(wider);
  for (auto agent = static_cast<std::uint32_t>(state.agents.size()); agent < wider.agents.size();
       ++agent)
    cluster.add(agent);
  const EligibleAgents reach(cluster);
  std::vector<std::uint32_t> growing;
  for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
    const std::uint32_t agent = state.tasks[task].agent;
    const std::vector<std::uint32_t>& suitable = reach.agents_of(cluster.shape_of(task));
    if (agent == kNowhere || cluster.rules_of(task).every_agent ||
        is_control_plane(state.scenario.cluster[state.agents[agent].of_class]))
      continue;
    if (!suitable.empty() && wider.agents[suitable.back()].spare) growing.push_back(task);
  }
  std::ranges::stable_sort(growing, {}, [&](std::uint32_t task) { return cluster.shape_of(task); });
  std::uint64_t due = 999'999;
  for (const std::uint32_t task : growing) {
    const ClusterState::Task& model = wider.tasks[task];
    due += per_million;
    for (int copy = 1; due >= 1'000'000; due -= 1'000'000, ++copy) {
      state.tasks.push_back({.name = model.name + "+" + std::to_string(copy),
                             .framework = model.framework,
                             .shape = model.shape});
    }
  }
}

}  // namespace meseta::planning
