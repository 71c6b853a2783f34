// This file works out each pod's replacement, which is the pod that is created after an eviction.
// The replacement can differ from the evicted pod, because the template, the pod itself or the
// admission rules may have changed since the pod was created.
#include <algorithm>
#include <functional>
#include <utility>

#include "planning/import/kubernetes_admission.hpp"
#include "planning/import/kubernetes_groups.hpp"

namespace meseta::planning::kubernetes {

namespace {

bool gets_replacement(const PodGroup& group) {
  return !group.waits && !group.terminating &&
         !is_one_of(group.owner_kind, {"", "DaemonSet", "Node"});
}

// Returns true if `pod` has containers or rules that its replacement `next` lacks. This means that
// the template has changed, or that something unknown adds to new pods.
bool has_more_than(const PodShape& pod, const PodShape& next) {
  const auto lacks_key = [&](const Condition& one) {
    return std::ranges::count(next.rules.constraints, one.property, &Condition::property) == 0;
  };
  return pod.resources.containers.size() > next.resources.containers.size() ||
         pod.terms.size() > next.terms.size() ||
         pod.rules.spread.size() > next.rules.spread.size() ||
         pod.rules.tolerations.size() > next.rules.tolerations.size() ||
         (!pod.rules.any_of.empty() && next.rules.any_of.empty()) ||
         std::ranges::any_of(pod.rules.constraints, lacks_key);
}

// Adds the pod's required anti-affinity and host ports to its replacement `next`. These rules keep
// other pods away while the present pod runs, so the resulting rule set must have the rules of both
// pods.
void merge_exclusion_rules(PodShape& pod, PodShape& next) {
  const auto repels = [](const PodTerm& term) { return term.is_anti_affinity && term.weight == 0; };
  std::erase_if(pod.terms, std::not_fn(repels));
  std::vector<PodTerm> terms = next.terms;
  std::erase_if(terms, std::not_fn(repels));
  if (terms == pod.terms && next.rules.host_ports == pod.rules.host_ports) return;
  add_missing(next.terms, pod.terms);
  add_missing(next.rules.host_ports, pod.rules.host_ports);
  pod.shared_losses
      ["pods whose template has changed get the host ports and anti-affinity of both the pod and "
       "the template"] = Errs::Pessimistic;
}

void note_new_requests(PodGroup& group, PodShape& next) {
  if (next.requests == group.shape.requests) return;
  const auto further = [](Amounts all) {
    std::erase_if(all, [](const auto& one) {
      return one.second == 0 || scenario_name(one.first) != one.first;
    });
    return all;
  };
  if (further(next.requests) != further(group.shape.requests))
    next.losses
        ["replacements keep the extended resources of the original pods, though they request "
         "different ones"] = Errs::Either;
  const std::string needs = scenario_text(next.requests);
  if (needs == scenario_text(group.shape.requests)) return;
  next.rules.replacement = needs;
  if (needs.empty())
    next.losses["replacements without requests keep the requests of the original pods"] =
        Errs::Pessimistic;
  for (const char* const name : {"memory", "ephemeral-storage"}) {
    if (scenario_milli(name, amount_in(next.requests, name), Rounding::Up) % 1000 != 0)
      next.losses[kFractionalRequests] = Errs::Pessimistic;
  }
}

void take_rules(PodGroup& group, PodShape next, std::string refusal) {
  PodShape& pod = group.shape;
  if (has_more_than(pod, next)) {
    next.losses
        ["pods have containers or rules that their templates lack, and their replacements may get "
         "them too"] = Errs::Either;
  }
  for (const placement::Label& label : next.rules.labels) {
    if (label.name != kRevisionLabel && std::ranges::count(pod.rules.labels, label) == 0)
      next.losses
          ["replacements keep the labels of the original pods, though their templates have "
           "different labels"] = Errs::Either;
  }
  merge_exclusion_rules(pod, next);
  note_new_requests(group, next);
  next.rules.name = std::move(pod.rules.name);
  next.rules.labels = std::move(pod.rules.labels);
  next.rules.keeps_agent = std::move(pod.rules.keeps_agent);
  next.rules.replaced = refusal.empty();
  next.rules.why_not_replaced = std::move(refusal);
  pod.rules = std::move(next.rules);
  pod.terms = std::move(next.terms);
  pod.claims = std::move(next.claims);
  pod.new_claims = std::move(next.new_claims);
  pod.losses.merge(next.losses);
}

class Replacer {
 public:
  Replacer(const Owners& owners, Facts& facts)
      : owners_(owners), facts_(facts), admission_(facts) {}

  void run(std::vector<PodGroup>& groups) {
    count_use(groups);
    for (const PodGroup& group : groups) {
      if (group.owner_kind == "Job" && gets_replacement(group))
        job_pods_[group.owner] += std::ssize(group.members);
    }
    for (PodGroup& group : groups) {
      if (gets_replacement(group)) replace(group);
    }
    for (const Growth& one : growths_) {
      if (grown_[one.quota][one.key] <= one.remaining) continue;
      one.pod->losses["quotas allow only some pods to be replaced by larger ones"] =
          Errs::Optimistic;
    }
  }

 private:
  struct Growth {
    PodShape* pod;
    std::string quota;
    std::string key;
    std::int64_t remaining;
  };

  // Computes how much of each quota is used. It starts from the quota's status, which also counts
  // pods that the import leaves out. Pods that are being deleted are subtracted: controllers retry,
  // so such pods cannot block a replacement for long.
  void count_use(const std::vector<PodGroup>& groups) {
    std::map<std::string, Amounts> staying;
    for (const PodGroup& group : groups) {
      const std::int64_t pods = std::ssize(group.members);
      for (auto& [name, quota] : admission_.quotas(group.shape.space))
        add_charges(group.terminating ? quota.used : staying[name], quota.charge(group.shape),
                    group.terminating ? -pods : pods);
    }
    for (const auto& [space, fact] : facts_.all("Namespace")) {
      for (auto& [name, quota] : admission_.quotas(space)) {
        raise_amounts(quota.used, staying[name]);
        facts_.add(kQuotaFact, name).labels = quota.fact();
      }
    }
  }

  PodShape before_admission(PodGroup& group, const Owner* owner) const {
    PodShape& pod = group.shape;
    if (owner == nullptr || !owner->pod) {
      if (group.changed)
        pod.losses
            ["the templates of resized or changed pods are unknown; add `rs,sts,rc,jobs` to "
             "`kubectl get`"] = Errs::Either;
      return pod;
    }
    const std::string* const revision = find_label(pod.rules.labels, kRevisionLabel);
    if (!owner->only_revision.empty() &&
        (revision == nullptr || *revision != owner->only_revision)) {
      pod.losses
          ["old pods of stateful sets with a partition are assumed to be replaced unchanged"] =
          Errs::Either;
      return pod;
    }
    PodShape next = *owner->pod;
    if (group.owner_kind == "StatefulSet") add_missing(next.claims, pod.claims);
    // The admission plugin ExtendedResourceToleration has added the tolerations for requested
    // resources, and will add them to the replacement too.
    for (const placement::Toleration& one : pod.rules.tolerations) {
      if (next.requests.contains(one.key)) add_missing(next.rules.tolerations, {one});
    }
    if (admission_.webhook_losses(pod.space, next.rules.labels).empty()) return next;
    // Webhooks may change the template. The existing pod is the best guess at their result, unless
    // that pod has been changed or the template names a node.
    return group.changed || !next.node.empty() ? next : pod;
  }

  std::string quota_refusal(PodGroup& group, const PodShape& next) {
    for (const auto& [name, quota] : admission_.quotas(next.space)) {
      const Amounts freed = quota.charge(group.shape);
      for (const auto& [key, amount] : quota.charge(next)) {
        const std::int64_t more = amount - amount_in(freed, key);
        if (more > quota.remaining(key)) return "it exceeds the quota for " + public_name(key);
        if (more <= 0 || quota.limits_role(key)) continue;
        add_charges(grown_[name], {{key, more}}, std::ssize(group.members));
        growths_.push_back({&group.shape, name, key, quota.remaining(key)});
      }
    }
    return "";
  }

  void compare_priority(const PodShape& pod, PodShape& next) const {
    const Facts::Fact* const fact = facts_.find("PriorityClass", next.priority_class);
    next.rules.preempts =
        next.rules.preempts && (fact == nullptr ? pod.rules.preempts : fact->preempts);
    const auto priority = facts_.priority_of(next.priority_class);
    if (priority && pod.priority && priority != pod.priority)
      next.losses
          ["replacements keep the priority of the original pods, though their priority class has a "
           "different value"] = Errs::Either;
  }

  void replace(PodGroup& group) {
    const auto found = owners_.find(group.owner_kind + "/" + group.owner);
    const Owner* const owner = found == owners_.end() ? nullptr : &found->second;
    PodShape next = before_admission(group, owner);
    std::string refusal = admission_.admit(next);
    if (refusal.empty()) refusal = quota_refusal(group, next);
    compare_priority(group.shape, next);
    if (owner != nullptr && !owner->refusal.empty()) refusal = owner->refusal;
    if (owner != nullptr && !owner->loss_text.empty()) next.losses[owner->loss_text] = Errs::Either;
    if (group.owner_kind == "Job" && refusal.empty()) {
      if (owner == nullptr) {
        next.losses["an eviction can make a Job fail; add `jobs` to `kubectl get`"] =
            Errs::Optimistic;
      } else if (job_pods_[group.owner] > owner->failures_left) {
        next.losses["Jobs reach their backoffLimit if several of their pods are evicted"] =
            Errs::Optimistic;
      }
    }
    take_rules(group, std::move(next), std::move(refusal));
  }

  const Owners& owners_;
  Facts& facts_;
  Admission admission_;
  std::map<std::string, std::int64_t> job_pods_;  // The number of replaceable pods of each Job.
  // For each quota, how much its use grows if all pods are replaced.
  std::map<std::string, Amounts> grown_;
  std::vector<Growth> growths_;
};

}  // namespace

void resolve_replacements(std::vector<PodGroup>& groups, const Owners& owners, Facts& facts) {
  Replacer(owners, facts).run(groups);
}

}  // namespace meseta::planning::kubernetes
