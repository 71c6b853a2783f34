// Facts holds the Kubernetes objects that pods refer to: namespaces, priority classes, runtime
// classes, limit ranges, quotas, webhooks, autoscalers, storage classes, claims and volumes.
//
// Each object, called a fact, is stored as a set of placement rules that no task uses, with the
// labels `.kind` and `.name`. The scenario keeps the facts in this form, so that they can be
// applied to manifests that are read later.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/kubernetes_pod.hpp"

namespace meseta::planning::kubernetes {

// The constants that end in `Fact` are kinds of facts that have no Kubernetes kind of that name.
//
// A fact of this kind names the cluster's only GPU resource, which `gpus` then stands for.
inline constexpr const char* kCardsFact = "Cards";
// A fact of this kind is an autoscaler, named after its target as `kind/namespace/name`.
inline constexpr const char* kAutoscalerFact = "Autoscaler";
inline constexpr const char* kQuotaFact = "Quota";
// A fact of this kind is a mutating webhook, named `configuration/number`.
inline constexpr const char* kWebhookFact = "Webhook";
// A fact of this kind names a Kubernetes kind for which the import has seen all objects.
inline constexpr const char* kListedFact = "Listed";
inline constexpr const char* kDroppedLabelFact = "DroppedLabel";
inline constexpr const char* kSelectedSpaceLabelFact = "SelectedNamespaceLabel";

// This label marks a namespace if one of its pods has the namespace's node selector, which shows
// that the selector is enforced.
inline constexpr const char* kSelectorSeen = ".selector-seen";

inline constexpr std::int64_t kReplicasMax = 1'000'000;
inline constexpr const char* kRoundedRequests = "rounded requests up to a thousandth of a MiB";
inline constexpr const char* kFractionalRequests =
    "requests are not whole MiB, and rounding can cost each node up to 1 MiB";

class Facts {
 public:
  using Fact = placement::Rules;
  using ByName = std::map<std::string, Fact, std::less<>>;

  Facts() = default;
  // Restores the facts from the rule sets of a scenario.
  explicit Facts(const std::vector<placement::Rules>& sets);
  [[nodiscard]] std::vector<placement::Rules> sets() const;

  // Stores `object` as a fact. Returns false if `kind` is not a kind that Facts holds.
  bool read(Field object, std::string_view kind, const std::string& space);
  void add_webhooks(const std::string& configuration, std::vector<Labels> hooks);
  // Records what an existing pod reveals about its namespace and priority class, because the input
  // files may lack these objects.
  void infer_from_pod(const PodShape& pod);
  Fact& add(const std::string& kind, const std::string& name) { return facts_[kind][name]; }
  [[nodiscard]] const Fact* find(std::string_view kind, std::string_view name) const;
  [[nodiscard]] const ByName& all(std::string_view kind) const;
  // Returns the integer value of a fact's label, or 0 if there is no such fact or label.
  [[nodiscard]] std::int64_t number(std::string_view kind, std::string_view name,
                                    std::string_view label) const;
  [[nodiscard]] bool selects_namespace(const Selector& selector, const std::string& name) const;
  // Returns the name of the default priority class, or an empty string if there is none.
  [[nodiscard]] std::string default_priority_class() const;
  [[nodiscard]] std::optional<std::int64_t> priority_of(const std::string& priority_class) const;

  // Binds the persistent volume claims to their volumes. Call it once, after all objects have been
  // read and before resolve().
  void bind_claims();
  // Completes the pod's rules, priority and losses from the objects that the pod refers to. Returns
  // the resources that the pod needs.
  [[nodiscard]] SnapshotAmounts resolve(PodShape& pod);

 private:
  void read_namespace(Field metadata);
  void read_autoscaler(Field spec, bool of_keda, const std::string& space);
  void resolve_priority(PodShape& pod);
  [[nodiscard]] Condition namespaces_of(const PodTerm& term, PodShape& pod);
  [[nodiscard]] SnapshotAmounts needs_of(PodShape& pod) const;

  // The next three functions are defined in kubernetes_volumes.cpp.
  bool read_storage(Field object, std::string_view kind, const std::string& space);
  void resolve_volumes(PodShape& pod) const;
  void resolve_new_claim(const std::string* storage_class, PodShape& pod) const;

  std::map<std::string, ByName, std::less<>> facts_;
  // Maps each priority in the scenario to the Kubernetes priority that it was made from.
  std::map<std::int64_t, std::int64_t> priorities_;
  bool has_terminating_pods_ = false;
};

}  // namespace meseta::planning::kubernetes
