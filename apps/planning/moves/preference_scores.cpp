#include "planning/moves/preference_scores.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>

#include "engine/event/encoder.hpp"

namespace meseta::planning {

namespace {

constexpr std::int32_t kPluginPoints = 100;
constexpr std::int32_t kTaintWeight = 3;
constexpr std::int32_t kPreferenceWeight = 2;

const std::array<placement::SpreadRule, 2>& default_spread() {
  static const std::array<placement::SpreadRule, 2> kRules{
      {{.per = "kubernetes.io/hostname", .skew_max = 3},
       {.per = "topology.kubernetes.io/zone", .skew_max = 5}}};
  return kRules;
}

// Adds points in proportion to each candidate's entry in `values`. The candidate with the highest
// value gets the full points.
void add_shares(std::span<ScoredAgent> candidates, const std::vector<std::int32_t>& values,
                std::int32_t weight) {
  if (values.empty()) return;
  std::int32_t most = 1;
  for (const ScoredAgent& one : candidates) most = std::max(most, values[one.agent]);
  for (ScoredAgent& one : candidates)
    one.score += weight * (kPluginPoints * values[one.agent] / most);
}

}  // namespace

PreferenceScores::PreferenceScores(Arrangement& cluster)
    : cluster_(cluster),
      index_(cluster.rule_index()),
      kinds_(index_.layout().kinds.size()),
      by_place_(cluster.state().agents.size() + 1) {
  for (std::uint32_t kind = 0; kind < kinds_.size(); ++kind) {
    add_neighbours(kind);
    add_spread(kind);
  }
}

const std::vector<std::uint32_t>& PreferenceScores::selected(const placement::Selector& selector) {
  const auto [found, added] = selected_.try_emplace(selector);
  if (added) found->second = index_.kinds_of(selector);
  return found->second;
}

// Records the affinities of this kind. A preferred term affects the scores of both its own kind and
// the selected kinds. A required affinity attracts the selected kinds with a weight of 1.
void PreferenceScores::add_neighbours(std::uint32_t kind) {
  const placement::Rules& rules = index_.layout().kinds[kind];
  for (const placement::PreferredNeighbours& term : rules.prefers.neighbours) {
    for (const std::uint32_t other : selected(term.tasks)) {
      kinds_[kind].neighbours[term.per].push_back({other, term.weight});
      kinds_[other].neighbours[term.per].push_back({kind, term.weight});
    }
  }
  for (const placement::Neighbours& term : rules.affinity) {
    for (const std::uint32_t other : selected(term.tasks))
      kinds_[other].neighbours[term.per].push_back({kind, 1});
  }
}

void PreferenceScores::add_spread(std::uint32_t kind) {
  const placement::Rules& rules = index_.layout().kinds[kind];
  std::vector<Spread>& all = kinds_[kind].spread;
  for (const placement::SpreadRule& rule : rules.prefers.spread)
    all.push_back({&rule, &cluster_.finder().places(rule.per), &selected(rule.tasks)});
  if (!rules.prefers.default_spread) return;
  std::string labels;
  Encoder(labels).encode(rules.labels);
  std::vector<std::uint32_t>& siblings = siblings_[labels];
  siblings.push_back(kind);
  for (const placement::SpreadRule& rule : default_spread())
    all.push_back({&rule, &cluster_.finder().places(rule.per), &siblings});
}

void PreferenceScores::count(std::uint32_t kind, std::uint32_t agent, int change) {
  std::vector<Presence>& all = kinds_[kind].present;
  auto one = std::ranges::lower_bound(all, agent, {}, &Presence::agent);
  if (one == all.end() || one->agent != agent) one = all.insert(one, {agent, 0});
  one->tasks += change;
  if (one->tasks == 0) all.erase(one);
}

const PreferenceScores::StaticScores& PreferenceScores::static_scores_of(std::uint32_t kind) {
  const placement::Layout& layout = index_.layout();
  const placement::Rules& rules = layout.kinds[kind];
  std::string key;
  Encoder(key).encode(rules.prefers.agents);
  Encoder(key).encode(rules.tolerations);
  const auto [found, added] = static_scores_.try_emplace(std::move(key));
  StaticScores& scores = found->second;
  for (std::uint32_t agent = 0; added && agent < layout.agents.size(); ++agent) {
    const auto add = [&](std::vector<std::int32_t>& values, std::int64_t amount) {
      values.resize(layout.agents.size());
      values[agent] += static_cast<std::int32_t>(amount);
    };
    for (const placement::PreferredAgents& term : rules.prefers.agents) {
      if (index_.selects(term.all, agent)) add(scores.affinity, term.weight);
    }
    for (const auto& taint : layout.classes[layout.agents[agent].class_index].terms.taints) {
      if (taint.effect == placement::Effect::PreferNoSchedule && !tolerates(rules, taint))
        add(scores.taints, 1);
    }
  }
  return scores;
}

void PreferenceScores::add_to(std::span<ScoredAgent> candidates, std::uint32_t kind) {
  Kind& of = kinds_[kind];
  if (of.static_scores == nullptr) of.static_scores = &static_scores_of(kind);
  add_shares(candidates, of.static_scores->affinity, kPreferenceWeight);
  add_shares(candidates, of.static_scores->taints, -kTaintWeight);
  if (!of.neighbours.empty()) score_neighbours(candidates, of);
  if (!of.spread.empty()) score_spread(candidates, kind);
}

void PreferenceScores::add_to_place(std::uint32_t place, std::int64_t amount) {
  if (by_place_[place] == 0) used_places_.push_back(place);
  by_place_[place] += amount;
}

void PreferenceScores::clear_places() {
  for (const std::uint32_t place : used_places_) by_place_[place] = 0;
  used_places_.clear();
}

void PreferenceScores::score_neighbours(std::span<ScoredAgent> candidates, const Kind& kind) {
  by_candidate_.assign(candidates.size(), 0);
  for (const auto& [per, neighbours] : kind.neighbours) {
    const std::vector<std::uint32_t>& place_of = cluster_.finder().places(per).of_agent;
    for (const Neighbour& other : neighbours) {
      work_ += kinds_[other.kind].present.size();
      for (const Presence& one : kinds_[other.kind].present) {
        if (place_of[one.agent] != 0) add_to_place(place_of[one.agent], other.weight * one.tasks);
      }
    }
    for (std::size_t i = 0; i < candidates.size(); ++i)
      by_candidate_[i] += static_cast<double>(by_place_[place_of[candidates[i].agent]]);
    clear_places();
  }
  const auto [least, most] = std::ranges::minmax(by_candidate_);
  for (std::size_t i = 0; least < most && i < candidates.size(); ++i) {
    const double share = (by_candidate_[i] - least) / (most - least);
    candidates[i].score += kPreferenceWeight * static_cast<std::int32_t>(kPluginPoints * share);
  }
}

// Returns true if the agent lacks the property of one of the kind's spread preferences. Such an
// agent gets no spread points, and its tasks are not counted. The default spread rules do not
// exclude any agent.
bool PreferenceScores::lacks_a_place(std::uint32_t kind, std::uint32_t agent) const {
  const std::vector<Spread>& all = kinds_[kind].spread;
  return all.front().rule != default_spread().data() &&
         std::ranges::any_of(all,
                             [&](const auto& one) { return one.places->of_agent[agent] == 0; });
}

std::size_t PreferenceScores::places_among(std::span<const ScoredAgent> candidates,
                                           const Places& places) {
  if (places.single) return candidates.size();
  if (places.count <= 64) {
    std::uint64_t seen = 0;
    for (const ScoredAgent& one : candidates) seen |= 1ULL << places.of_agent[one.agent];
    return static_cast<std::size_t>(std::popcount(seen));
  }
  for (const ScoredAgent& one : candidates) add_to_place(places.of_agent[one.agent], 1);
  const std::size_t count = used_places_.size();
  clear_places();
  return count;
}

// Adds to each candidate's crowding the matching tasks in its place, for one spread rule. Each such
// task weighs more if the candidates span many places.
void PreferenceScores::add_crowding(std::span<const ScoredAgent> candidates, std::uint32_t kind,
                                    const Spread& one) {
  const std::vector<std::uint32_t>& place_of = one.places->of_agent;
  const double weight = std::log(static_cast<double>(places_among(candidates, *one.places) + 2));
  const placement::Rules& rules = index_.layout().kinds[kind];
  const bool all_count = one.places->single || (rules.constraints.empty() && rules.any_of.empty() &&
                                                rules.prefers.spread.empty());
  for (const std::uint32_t other : *one.kinds) {
    work_ += kinds_[other].present.size();
    for (const Presence& there : kinds_[other].present) {
      if (all_count ||
          (index_.counts_for(*one.rule, kind, there.agent) && !lacks_a_place(kind, there.agent)))
        add_to_place(place_of[there.agent], there.tasks);
    }
  }
  const double slack = one.rule->skew_max - 1;
  for (std::size_t i = 0; i < candidates.size(); ++i) {
    const std::uint32_t place = place_of[candidates[i].agent];
    if (place != 0) by_candidate_[i] += static_cast<double>(by_place_[place]) * weight + slack;
  }
  clear_places();
}

void PreferenceScores::score_spread(std::span<ScoredAgent> candidates, std::uint32_t kind) {
  if (!index_.layout().kinds[kind].prefers.spread.empty()) {
    const auto has_places = [&](const ScoredAgent& one) { return !lacks_a_place(kind, one.agent); };
    candidates = {candidates.begin(),
                  std::partition(candidates.begin(), candidates.end(), has_places)};
  }
  // Start at 0.5, so that the later truncation rounds to the nearest integer.
  by_candidate_.assign(candidates.size(), 0.5);
  for (const Spread& one : kinds_[kind].spread) add_crowding(candidates, kind, one);
  std::int64_t least = INT64_MAX;
  std::int64_t most = 1;
  for (const double crowding : by_candidate_) {
    least = std::min(least, static_cast<std::int64_t>(crowding));
    most = std::max(most, static_cast<std::int64_t>(crowding));
  }
  for (std::size_t i = 0; i < candidates.size(); ++i) {
    const std::int64_t above = static_cast<std::int64_t>(by_candidate_[i]) - least;
    const double points =
        static_cast<double>(kPluginPoints * (most - above)) / static_cast<double>(most);
    candidates[i].score += kPreferenceWeight * static_cast<std::int32_t>(points);
  }
}

}  // namespace meseta::planning
