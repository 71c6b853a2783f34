#include "planning/import/kubernetes_admission.hpp"

#include <algorithm>
#include <utility>

#include "planning/import/kubernetes_fact_labels.hpp"

namespace meseta::planning::kubernetes {

namespace {

std::string before_slash(const std::string& name) { return name.substr(0, name.find('/')); }

// Adds the conditions in `more` to the pod's constraints. Returns false if the pod already requires
// a different value for one of the labels.
bool merge_node_selector(const Selector& more, PodShape& pod) {
  for (const Condition& one : more) {
    const auto own = std::ranges::find(pod.rules.constraints, one.property, &Condition::property);
    if (own == pod.rules.constraints.end()) {
      pod.rules.constraints.push_back(one);
    } else if (*own != one) {
      return false;
    }
  }
  return true;
}

// Fills in the missing pod-level CPU and memory requests of a pod that has pod-level limits. The
// API server does this before limit ranges add their defaults to the containers.
void default_pod_requests(PodResources& pod) {
  if (pod.limits.empty()) return;
  for (const auto& [name, amount] : pod.total_requests()) {
    if (name == "cpu" || name == "memory") pod.requests.emplace(name, amount);
  }
}

// Pins the pod to the node that it names. Such a pod bypasses the scheduler, and the kubelet checks
// fewer rules, so the unchecked rules are removed.
void pin_to_node(PodShape& pod) {
  pod.rules.constraints.push_back(one_of("hostname", {pod.node}));
  pod.rules.tolerations.push_back({.effect = placement::Effect::NoSchedule});
  pod.rules.spread.clear();
  pod.rules.preempts = false;
  pod.terms.clear();
}

}  // namespace

Admission::Admission(const Facts& facts) : facts_(facts) {
  for (const auto& [name, fact] : facts.all("LimitRange"))
    ranges_[before_slash(name)].emplace_back(fact.labels);
  for (const auto& [name, fact] : facts.all(kQuotaFact))
    quotas_[before_slash(name)][name] = PodQuota::of_fact(fact.labels);
  // Older scenarios record only which requests a quota requires, with fact names such as
  // `shop/cpu`.
  for (const auto& [name, fact] : facts.all("ResourceQuota"))
    quotas_[before_slash(name)][""].hard["requests." + name.substr(name.find('/') + 1)] =
        kAmountMax;
  for (const auto& [name, fact] : facts.all(kWebhookFact))
    webhooks_.emplace_back(before_slash(name), fact.labels);
}

std::vector<std::string> Admission::webhook_losses(const std::string& space,
                                                   const Labels& labels) const {
  std::vector<std::string> losses;
  for (const Webhook& hook : webhooks_) {
    if (selects_labels(hook.pods, labels) && facts_.selects_namespace(hook.namespaces, space))
      losses.push_back(hook.loss);
  }
  return losses;
}

std::string Admission::add_priority_class(PodShape& pod) const {
  if (pod.priority_class.empty()) pod.priority_class = facts_.default_priority_class();
  if (pod.priority_class.empty() || facts_.priority_of(pod.priority_class) ||
      facts_.find(kListedFact, "PriorityClass") == nullptr)
    return "";
  pod.priority = pod.priority.value_or(0);
  return "its priority class does not exist";
}

std::string Admission::add_runtime_class(PodShape& pod) const {
  if (pod.runtime_class.empty()) return "";
  const Facts::Fact* const fact = facts_.find("RuntimeClass", pod.runtime_class);
  if (fact == nullptr) {
    if (facts_.find(kListedFact, "RuntimeClass") != nullptr)
      return "its runtime class does not exist";
    pod.losses
        ["the overhead and node selectors of runtime classes are unknown; add `runtimeclasses` to "
         "`kubectl get`"] = Errs::Either;
    return "";
  }
  if (Amounts overhead = decode_amounts(fact->labels, ""); !overhead.empty())
    pod.resources.overhead = std::move(overhead);
  add_missing(pod.rules.tolerations, fact->tolerations);
  return merge_node_selector(fact->constraints, pod)
             ? ""
             : "its nodeSelector contradicts that of its runtime class";
}

std::string Admission::apply_namespace(PodShape& pod) const {
  const Facts::Fact* const space = facts_.find("Namespace", pod.space);
  if (space == nullptr) return "";
  const std::size_t before = pod.rules.constraints.size();
  const bool agrees = merge_node_selector(space->constraints, pod);
  if ((!agrees || pod.rules.constraints.size() > before) &&
      find_label(space->labels, kSelectorSeen) == nullptr) {
    pod.losses
        ["the node selector of a namespace is applied, though the PodNodeSelector admission plugin "
         "may be disabled"] = Errs::Pessimistic;
  }
  return agrees ? security_refusal(pod.security_faults, space->labels)
                : "its nodeSelector contradicts that of its namespace";
}

std::string Admission::apply_limit_ranges(PodShape& pod) {
  const std::vector<LimitRange>& ranges = ranges_[pod.space];
  default_pod_requests(pod.resources);
  PodShape reversed{.resources = ranges.size() > 1 ? pod.resources : PodResources()};
  for (std::size_t i = 0; i < ranges.size(); ++i) {
    ranges[i].add_defaults(pod);
    ranges[ranges.size() - 1 - i].add_defaults(reversed);
  }
  if (ranges.size() > 1 && reversed.resources.containers != pod.resources.containers)
    pod.losses["limit ranges have different defaults, and the API server may apply any of them"] =
        Errs::Either;
  for (const PodResources::Container& container : pod.resources.containers) {
    for (const auto& [name, limit] : container.limits) {
      if (amount_in(container.requests, name) <= limit) continue;
      return "a container's request for " + public_name(name) + " is above its limit" +
             (ranges.empty() ? "" : ", or the default of a limit range");
    }
  }
  for (const auto& [name, amount] : pod.resources.requests) {
    if (amount < amount_in(PodResources{pod.resources.containers}.total_requests(), name))
      return "its containers request more " + public_name(name) + " than the whole pod";
  }
  for (const LimitRange& range : ranges) {
    if (std::string why = range.refusal(pod.resources); !why.empty()) return why;
  }
  return "";
}

std::string Admission::admit(PodShape& pod) {
  std::string first;
  const auto note = [&](std::string refusal) {
    if (first.empty()) first = std::move(refusal);
  };
  note(add_priority_class(pod));
  note(apply_namespace(pod));
  note(add_runtime_class(pod));
  note(apply_limit_ranges(pod));
  pod.requests = pod.resources.scheduled();
  pod.rules.prefers.assumed = scenario_text(pod.resources.assumed());
  for (const auto& [name, quota] : quotas(pod.space)) note(quota.refusal(pod));
  for (const std::string& loss : webhook_losses(pod.space, pod.rules.labels))
    pod.losses[loss] = Errs::Either;
  if (!pod.node.empty()) pin_to_node(pod);
  return first;
}

}  // namespace meseta::planning::kubernetes
