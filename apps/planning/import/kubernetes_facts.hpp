// Facts is the objects that pods refer to: namespaces, priority classes, runtime classes, limit
// ranges, quotas, webhooks, autoscalers, storage classes, claims and volumes.
//
// Each is held as a set of rules without tasks, with the labels `.kind` and `.name`. In this form
// the scenario keeps them for the manifests that are read later.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/kubernetes_pod.hpp"

namespace meseta::planning::kubernetes {

// Kinds of facts that are no objects.
inline constexpr const char* kCardsFact = "Cards";  // The only resource that `gpus` stands for.
inline constexpr const char* kAutoscalerFact = "Autoscaler";  // Of `kind/namespace/name`.
inline constexpr const char* kQuotaFact = "Quota";
inline constexpr const char* kWebhookFact = "Webhook";  // As `configuration/number`.
inline constexpr const char* kListedFact = "Listed";    // A kind of which all objects are known.
inline constexpr const char* kDroppedLabelFact = "DroppedLabel";
inline constexpr const char* kSelectedSpaceLabelFact = "SelectedNamespaceLabel";

// A label of a namespace: one of its pods has its node selector.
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
  // From the rules of a scenario.
  explicit Facts(const std::vector<placement::Rules>& sets);
  [[nodiscard]] std::vector<placement::Rules> sets() const;

  // False for other kinds.
  bool read(Field object, std::string_view kind, const std::string& space);
  void add_webhooks(const std::string& configuration, std::vector<Labels> hooks);
  // Notes what a pod of the cluster tells about objects that the files can lack.
  void learn(const PodShape& pod);
  Fact& add(const std::string& kind, const std::string& name) { return facts_[kind][name]; }
  [[nodiscard]] const Fact* find(std::string_view kind, std::string_view name) const;
  [[nodiscard]] const ByName& all(std::string_view kind) const;
  // 0 if there is no such fact or label.
  [[nodiscard]] std::int64_t number(std::string_view kind, std::string_view name,
                                    std::string_view label) const;
  [[nodiscard]] bool selects_space(const Selector& selector, const std::string& name) const;
  // Empty if there is none.
  [[nodiscard]] std::string default_priority_class() const;
  [[nodiscard]] std::optional<std::int64_t> priority_of(const std::string& priority_class) const;

  // Call it once, after all objects and before resolve().
  void bind_claims();
  // Completes the rules, the priority and the losses. Returns what the pod needs.
  [[nodiscard]] SeenAmounts resolve(PodShape& pod);

 private:
  void read_namespace(Field metadata);
  void read_autoscaler(Field spec, bool of_keda, const std::string& space);
  void resolve_priority(PodShape& pod);
  [[nodiscard]] Condition spaces_of(const PodTerm& term, PodShape& pod);
  [[nodiscard]] SeenAmounts needs_of(PodShape& pod) const;

  // In kubernetes_volumes.cpp.
  bool read_storage(Field object, std::string_view kind, const std::string& space);
  void resolve_volumes(PodShape& pod) const;
  void resolve_new_claim(const std::string* storage_class, PodShape& pod) const;

  std::map<std::string, ByName, std::less<>> facts_;
  std::map<std::int64_t, std::int64_t> priorities_;  // Those of Kubernetes, by what they became.
  bool has_terminating_pods_ = false;
};

}  // namespace meseta::planning::kubernetes
