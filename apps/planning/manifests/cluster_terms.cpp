#include "planning/manifests/cluster_terms.hpp"

#include <algorithm>
#include <set>

#include "placement/matcher.hpp"
#include "planning/import/agent_conditions.hpp"

namespace meseta::planning::kubernetes {

namespace {

// Returns the required conditions on nodes. The conditions of preferences are left out, because
// they cannot make an answer wrong.
std::vector<Condition*> node_conditions(placement::Rules& rules) {
  std::vector<Condition*> all;
  const auto add = [&](Selector& selector) {
    for (Condition& one : selector) all.push_back(&one);
  };
  add(rules.constraints);
  std::for_each(rules.any_of.begin(), rules.any_of.end(), add);
  for (placement::BoundVolume& volume : rules.volumes)
    std::for_each(volume.any_of.begin(), volume.any_of.end(), add);
  return all;
}

// Rewrites the well-known Kubernetes node labels in `rules` to built-in agent properties. A
// scenario that is not from Kubernetes has host names and domains instead of these labels.
void use_own_properties(placement::Rules& rules, const Scenario& cluster) {
  const auto translate = [&](std::string& key) {
    for (const AgentClass& agents : cluster.cluster) {
      if (find_label(agents.terms.labels, key) != nullptr) return;
    }
    if (is_one_of(key,
                  {"kubernetes.io/hostname", "topology.kubernetes.io/zone",
                   "topology.kubernetes.io/region", ".hostname", ".zone", ".region", ".domain"})) {
      key.erase(0, key.find_last_of("./") + 1);
    }
  };
  each_agent_condition(rules, [&](Condition& one) { translate(one.property); });
  each_place_rule(rules, [&](auto& rule) { translate(rule.per); });
}

void check_node_labels(PodShape& pod, const Scenario& cluster) {
  std::set<std::string, std::less<>> replaced;
  for (const AgentClass& agents : cluster.cluster) {
    const std::string* const keys = find_label(agents.terms.labels, ".replaced");
    if (keys == nullptr) continue;
    const Condition list{.kind = Condition::Kind::In, .text = *keys};
    for (const std::string_view key : placement::values_of(list)) replaced.emplace(key);
  }
  if (replaced.contains("*")) {
    pod.losses["the scenario is anonymized, so the names and labels in manifests match nothing"] =
        Errs::Either;
  }
  for (const Condition* const one : node_conditions(pod.rules)) {
    if (one->kind == Condition::Kind::Exists || !replaced.contains(one->property)) continue;
    pod.losses["the scenario lacks the values of the node label " + one->property] = Errs::Either;
  }
}

void check_pod_labels(PodShape& pod, const Facts& facts) {
  const auto check = [&](const Selector& selector) {
    for (const Condition& one : selector) {
      // A dropped label does no harm if the condition tests for the new pod's own value, such as
      // its revision, because no existing pod has that value.
      const std::string* const own = find_label(pod.rules.labels, one.property);
      if (facts.find(kDroppedLabelFact, one.property) == nullptr ||
          (own != nullptr && *own == one.text))
        continue;
      pod.losses["the scenario lacks the pod label " + one.property] = Errs::Either;
    }
  };
  for (const placement::Neighbours& term : pod.rules.affinity) check(term.tasks);
  for (const placement::Neighbours& term : pod.rules.anti_affinity) check(term.tasks);
  for (const placement::SpreadRule& rule : pod.rules.spread) check(rule.tasks);
}

void check_resource_taints(PodShape& pod, const Scenario& cluster) {
  for (const AgentClass& agents : cluster.cluster) {
    for (const placement::Taint& taint : agents.terms.taints) {
      if (taint.effect == placement::Effect::PreferNoSchedule) continue;
      const auto names_it = [&](const placement::Toleration& one) {
        return one.key.empty() || one.key == taint.key;
      };
      if (!pod.requests.contains(taint.key) || std::ranges::any_of(pod.rules.tolerations, names_it))
        continue;
      pod.losses["some API servers let pods that request " + taint.key + " tolerate its taint"] =
          Errs::Pessimistic;
    }
  }
}

}  // namespace

void adapt_to_cluster(PodShape& pod, SnapshotAmounts& needs, const Scenario& cluster,
                      const Facts& facts) {
  if (cluster.imported_from != "kubernetes") use_own_properties(pod.rules, cluster);
  const auto names_maker = [](const AgentClass& agents) {
    return agents.resources.find("/gpu:") != std::string::npos;
  };
  if (facts.all(kCardsFact).empty() && std::ranges::none_of(cluster.cluster, names_maker)) {
    std::erase_if(needs.others, [](const auto& one) { return is_gpu(one.first); });
  }
  if (cluster.imported_from == "kubernetes" && (needs.mem % 1000 != 0 || needs.disk % 1000 != 0)) {
    pod.shared_losses.erase(kRoundedRequests);
    pod.losses[kFractionalRequests] = Errs::Pessimistic;
  }
  check_node_labels(pod, cluster);
  check_pod_labels(pod, facts);
  check_resource_taints(pod, cluster);
}

}  // namespace meseta::planning::kubernetes
