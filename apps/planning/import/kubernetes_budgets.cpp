// This file imports pod disruption budgets, which limit how many pods the API server lets a drain
// evict.
#include <algorithm>
#include <set>
#include <utility>

#include "model/components/scenario_rule_index.hpp"
#include "planning/import/kubernetes_groups.hpp"

namespace meseta::planning::kubernetes {

namespace {

constexpr std::int64_t kEvictionsMax = 100'000'000;
constexpr const char* kUnprotected = ".unprotected";

// Computes how many evictions a budget without a status allows. The real controller asks the pods'
// owners how many pods they want, whereas this function counts the pods that exist.
std::uint32_t allowed_evictions(const DisruptionBudget& budget, const std::vector<PodGroup>& groups,
                                const std::vector<std::uint32_t>& selected) {
  std::int64_t expected = 0;
  std::int64_t healthy = 0;
  for (const std::uint32_t index : selected) {
    const PodGroup& group = groups[index];
    if (group.terminating) continue;
    expected += std::ssize(group.members);
    if (group.ready) healthy += std::ssize(group.members);
  }
  const std::int64_t limit =
      budget.in_percent ? (budget.limit * expected + 99) / 100 : budget.limit;
  const std::int64_t wanted = budget.limits_unavailable ? expected - limit : limit;
  return static_cast<std::uint32_t>(std::clamp<std::int64_t>(healthy - wanted, 0, healthy));
}

}  // namespace

DisruptionBudget read_budget(Field budget, const std::string& space) {
  const Field spec = budget["spec"];
  const Field status = budget["status"];
  Selector tasks = read_label_selector(spec["selector"]);
  const bool selects_none = tasks.empty() && budget["apiVersion"].text() == "policy/v1beta1";
  tasks.push_back(selects_none ? having(kUnmatchableLabel) : one_of(kNamespace, {space}));
  const auto allowed = status["disruptionsAllowed"].integer(0, kEvictionsMax);
  // A budget's status has only zeros until the controller has processed the budget.
  const bool unseen =
      allowed == 0 && status["expectedPods"].integer() == 0 && !status["observedGeneration"];
  DisruptionBudget parsed{
      .budget = {space + "/" + budget["metadata"]["name"].scalar(), std::move(tasks),
                 static_cast<std::uint32_t>(allowed.value_or(0))},
      .has_status = allowed && !unseen,
      .limits_unavailable = !spec["minAvailable"],
      .protects_unready = spec["unhealthyPodEvictionPolicy"].text() != "AlwaysAllow"};
  const Field limit = spec[parsed.limits_unavailable ? "maxUnavailable" : "minAvailable"];
  const std::string text = limit.scalar();
  parsed.in_percent = text.ends_with('%');
  if (!parsed.in_percent) {
    parsed.limit = limit.integer().value_or(0);
  } else if (const auto percent = parse_quantity(text.substr(0, text.size() - 1));
             percent && *percent <= 100) {
    parsed.limit = static_cast<std::int64_t>(*percent);
  } else {
    limit.refuse("a number of pods, or 0% to 100%");
  }
  return parsed;
}

std::vector<placement::Budget> resolve_budgets(std::vector<PodGroup>& groups,
                                               const DisruptionBudgets& budgets) {
  std::vector<placement::Budget> resolved;
  if (budgets.empty()) return resolved;
  placement::Layout layout;
  layout.kinds.reserve(groups.size());
  for (const PodGroup& group : groups) layout.kinds.push_back({.labels = group.shape.rules.labels});
  const placement::RuleIndex rule_index = rule_index_of(std::move(layout));
  std::vector<std::vector<std::size_t>> budgets_of(groups.size());
  std::vector<bool> protects_unready;  // Has one entry for each budget in `resolved`.
  for (const auto& [name, read] : budgets) {
    placement::Budget& budget = resolved.emplace_back(read.budget);
    const std::vector<std::uint32_t> selected = rule_index.kinds_of(budget.tasks);
    if (!read.has_status) budget.unavailable_max = allowed_evictions(read, groups, selected);
    bool has_terminating = false;
    protects_unready.push_back(read.protects_unready);
    for (const std::uint32_t index : selected) {
      PodGroup& group = groups[index];
      has_terminating = has_terminating || group.terminating;
      if (group.terminating || group.waits) continue;
      if (budgets_of[index].size() < 2) budgets_of[index].push_back(resolved.size() - 1);
      if (group.ready || budget.unavailable_max > 0 || !read.protects_unready) continue;
      group.shape
          .losses["budgets also protect pods that are not ready, which a drain can often evict"] =
          Errs::Pessimistic;
    }
    if (has_terminating) budget.tasks.push_back(negated(having(kTerminating)));
  }
  for (std::size_t index = 0; index < groups.size(); ++index) {
    const std::vector<std::size_t>& own = budgets_of[index];
    if (groups[index].ready || own.size() != 1 || protects_unready[own[0]]) continue;
    groups[index].shape.rules.labels.push_back({kUnprotected, "true"});
    add_missing(resolved[own[0]].tasks, {negated(having(kUnprotected))});
  }
  // The API server never evicts a pod that two budgets select. For each such pair of budgets, add a
  // budget that allows no eviction.
  for (const auto& two : std::set(budgets_of.begin(), budgets_of.end())) {
    if (two.size() < 2) continue;
    placement::Budget both{resolved[two[0]].name + "-overlapping-" + resolved[two[1]].name,
                           resolved[two[0]].tasks, 0};
    both.tasks.insert(both.tasks.end(), resolved[two[1]].tasks.begin(),
                      resolved[two[1]].tasks.end());
    resolved.push_back(std::move(both));
  }
  return resolved;
}

}  // namespace meseta::planning::kubernetes
