#include "planning/import/kubernetes_facts.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "placement/matcher.hpp"
#include "planning/import/kubernetes_fact_labels.hpp"
#include "planning/import/kubernetes_limit_range.hpp"
#include "planning/import/kubernetes_quota.hpp"
#include "planning/import/kubernetes_webhook.hpp"

namespace meseta::planning::kubernetes {

namespace {

constexpr const char* kNamespaceNameLabel = "kubernetes.io/metadata.name";
// This label marks a namespace that is known only from its pods, because its object was not read.
constexpr const char* kUnread = ".unread";
constexpr std::int64_t kClusterCritical = 2'000'000'000;
constexpr std::int64_t kNodeCritical = 2'000'001'000;
constexpr std::size_t kKeptClaimsMax = 500;
// The largest request for an extended resource. A thousand such requests fit into the largest
// amount that an agent can have.
constexpr std::int64_t kExtendedMilliMax = kSnapshotMilliMax / 1000;

std::int64_t fact_number(const Facts::Fact& fact, std::string_view key) {
  const std::string* const text = find_label(fact.labels, key);
  return text == nullptr ? 0 : placement::integer_of(*text).value_or(0);
}

// Maps a Kubernetes priority into Meseta's range. The two system priority classes are above
// kPriorityMax, so the two highest values are reserved for them.
std::int64_t bounded_priority(std::int64_t priority) {
  if (priority > kPriorityMax) return priority >= kNodeCritical ? kPriorityMax : kPriorityMax - 1;
  return std::clamp<std::int64_t>(priority, kPriorityMin, kPriorityMax - 2);
}

}  // namespace

Facts::Facts(const std::vector<placement::Rules>& sets) {
  for (const placement::Rules& set : sets) {
    const std::string* const kind = find_label(set.labels, ".kind");
    const std::string* const name = find_label(set.labels, ".name");
    if (kind != nullptr && name != nullptr) add(*kind, *name) = set;
  }
  for (const placement::Rules& set : sets) {
    if (const std::string* const space = find_label(set.labels, kNamespace)) {
      facts_["Namespace"].try_emplace(*space, Fact{.labels = {{kUnread, ""}}});
    }
    if (find_label(set.labels, kTerminating) != nullptr) has_terminating_pods_ = true;
  }
  for (const auto& [name, fact] : all("PriorityClass")) {
    priorities_.emplace(bounded_priority(fact_number(fact, ".value")), fact_number(fact, ".value"));
  }
}

std::vector<placement::Rules> Facts::sets() const {
  std::vector<placement::Rules> rule_sets;
  for (const auto& [kind, facts] : facts_) {
    if (kind == "PersistentVolume" ||
        (kind == "PersistentVolumeClaim" && facts.size() > kKeptClaimsMax))
      continue;
    for (const auto& [name, fact] : facts) {
      if (find_label(fact.labels, kUnread) != nullptr) continue;
      placement::Rules& set = rule_sets.emplace_back(fact);
      set.name = content_key(kind) + "." + name;
      set.labels.insert(set.labels.begin(), {{".kind", kind}, {".name", name}});
    }
  }
  return rule_sets;
}

bool Facts::read(Field object, std::string_view kind, const std::string& space) {
  const std::string name = object["metadata"]["name"].scalar();
  if (kind == "Namespace") {
    read_namespace(object["metadata"]);
  } else if (kind == "PriorityClass") {
    Fact& fact = add("PriorityClass", name);
    fact.labels = {{".value", std::to_string(object["value"].integer(INT32_MIN).value_or(0))}};
    if (object["globalDefault"].is_true()) fact.labels.push_back({".default", "true"});
    fact.preempts = object["preemptionPolicy"].choice({"PreemptLowerPriority", "Never"}) != "Never";
  } else if (kind == "RuntimeClass") {
    Fact& fact = add("RuntimeClass", name) = {};
    encode_amounts(read_amounts(object["overhead"]["podFixed"]), "", fact.labels);
    fact.constraints = read_node_labels(object["scheduling"]["nodeSelector"]);
    fact.tolerations = read_tolerations(object["scheduling"]["tolerations"]);
  } else if (is_one_of(kind, {"HorizontalPodAutoscaler", "ScaledObject"})) {
    read_autoscaler(object["spec"], kind == "ScaledObject", space);
  } else if (kind == "LimitRange") {
    add("LimitRange", space + "/" + name).labels = LimitRange::read(object);
  } else if (kind == "ResourceQuota") {
    add(kQuotaFact, space + "/" + name).labels = PodQuota::read(object).fact();
    infer_from_pod({.space = space});
  } else if (kind == "MutatingWebhookConfiguration") {
    const std::string configuration = read_value(object["metadata"]["name"]);
    add_webhooks(configuration, Webhook::read(object));
  } else {
    return read_storage(object, kind, space);
  }
  return true;
}

void Facts::add_webhooks(const std::string& configuration, std::vector<Labels> hooks) {
  int number = 0;
  for (Labels& hook : hooks)
    add(kWebhookFact, configuration + "/" + std::to_string(++number)).labels = std::move(hook);
}

// Merges a namespace's metadata into its fact. Labels and annotations that a manifest does not
// mention keep their earlier values.
void Facts::read_namespace(Field metadata) {
  Fact& fact = add("Namespace", metadata["name"].scalar());
  for (placement::Label& old : std::exchange(fact.labels, read_labels(metadata["labels"]))) {
    if (old.name != kUnread && find_label(fact.labels, old.name) == nullptr)
      fact.labels.push_back(std::move(old));
  }
  std::erase_if(fact.labels, [](const auto& label) { return label.name == kNamespaceNameLabel; });
  for (const char* const key :
       {"openshift.io/node-selector", "scheduler.alpha.kubernetes.io/node-selector"}) {
    if (const Field text = metadata["annotations"][key])
      fact.constraints = parse_node_labels(text.scalar());
  }
}

void Facts::read_autoscaler(Field spec, bool of_keda, const std::string& space) {
  const Field target = spec["scaleTargetRef"];
  const std::string kind(target["kind"].text("Deployment"));
  const auto least = spec[of_keda ? "minReplicaCount" : "minReplicas"].integer(0, kReplicasMax);
  const auto most = spec[of_keda ? "maxReplicaCount" : "maxReplicas"].integer();
  add(kAutoscalerFact, kind + "/" + space + "/" + target["name"].scalar()).labels = {
      {".min", std::to_string(least.value_or(1))},
      {".max", std::to_string(most.value_or(of_keda ? 100 : 0))}};
}

void Facts::infer_from_pod(const PodShape& pod) {
  if (find("Namespace", pod.space) == nullptr) add("Namespace", pod.space).labels = {{kUnread, ""}};
  if (find_label(pod.rules.labels, kTerminating) != nullptr) has_terminating_pods_ = true;
  Fact& space = add("Namespace", pod.space);
  const auto has = [&](const Condition& one) {
    return std::ranges::count(pod.rules.constraints, one) > 0;
  };
  if (!space.constraints.empty() && std::ranges::all_of(space.constraints, has))
    add_missing(space.labels, {{kSelectorSeen, "true"}});
  if (pod.priority_class.empty() || !pod.priority ||
      find(kListedFact, "PriorityClass") != nullptr ||
      find("PriorityClass", pod.priority_class) != nullptr)
    return;
  add("PriorityClass", pod.priority_class) = {.labels = {{".value", std::to_string(*pod.priority)}},
                                              .preempts = pod.rules.preempts};
}

const Facts::ByName& Facts::all(std::string_view kind) const {
  static const ByName kNone;
  const auto found = facts_.find(kind);
  return found == facts_.end() ? kNone : found->second;
}

const Facts::Fact* Facts::find(std::string_view kind, std::string_view name) const {
  const ByName& facts = all(kind);
  const auto found = facts.find(name);
  return found == facts.end() ? nullptr : &found->second;
}

std::int64_t Facts::number(std::string_view kind, std::string_view name,
                           std::string_view label) const {
  const Fact* const fact = find(kind, name);
  return fact == nullptr ? 0 : fact_number(*fact, label);
}

bool Facts::selects_namespace(const Selector& selector, const std::string& name) const {
  const Fact* const space = find("Namespace", name);
  placement::Matcher matcher(nullptr);
  return std::all_of(selector.begin(), selector.end(), [&](const Condition& one) {
    if (one.property == kNamespaceNameLabel) return matcher.holds_for(one, &name);
    return matcher.holds_for(one,
                             space == nullptr ? nullptr : find_label(space->labels, one.property));
  });
}

// If several classes are marked as the default, the class with the lowest priority is used.
std::string Facts::default_priority_class() const {
  std::string lowest;
  for (const auto& [name, fact] : all("PriorityClass")) {
    if (find_label(fact.labels, ".default") == nullptr) continue;
    if (lowest.empty() || priority_of(name) < priority_of(lowest)) lowest = name;
  }
  return lowest;
}

std::optional<std::int64_t> Facts::priority_of(const std::string& priority_class) const {
  if (const Fact* const fact = find("PriorityClass", priority_class))
    return fact_number(*fact, ".value");
  if (priority_class == "system-node-critical") return kNodeCritical;
  if (priority_class == "system-cluster-critical") return kClusterCritical;
  return std::nullopt;
}

void Facts::resolve_priority(PodShape& pod) {
  if (!pod.priority) {
    const std::string name =
        pod.priority_class.empty() ? default_priority_class() : pod.priority_class;
    pod.priority = priority_of(name);
    const Fact* const fact = find("PriorityClass", name);
    if (fact != nullptr && !fact->preempts) pod.rules.preempts = false;
  }
  if (!pod.priority && !pod.priority_class.empty()) {
    pod.shared_losses
        ["unknown priority classes count as 0; add `priorityclasses` to `kubectl get`"] =
        Errs::Either;
  }
  const std::int64_t real = pod.priority.value_or(0);
  pod.priority = bounded_priority(real);
  if (priorities_.try_emplace(*pod.priority, real).first->second != real) {
    pod.shared_losses["different priorities at or beyond one billion are treated as equal"] =
        Errs::Pessimistic;
  }
}

Condition Facts::namespaces_of(const PodTerm& term, PodShape& pod) {
  if (!term.namespace_selector) return one_of(kNamespace, term.namespaces);
  std::set<std::string> names(term.namespaces.begin(), term.namespaces.end());
  bool tests_labels = false;
  for (const Condition& one : *term.namespace_selector) {
    if (one.property != kNamespaceNameLabel) {
      if (term.weight != 0) continue;  // Ignoring a mere preference cannot make an answer wrong.
      tests_labels = true;
      add(kSelectedSpaceLabelFact, one.property);
    } else if (one.kind != Condition::Kind::Exists) {
      for (const std::string_view name : placement::values_of(one)) names.emplace(name);
    }
  }
  for (const auto& [name, space] : all("Namespace")) {
    names.insert(name);
    if (!tests_labels || find_label(space.labels, kUnread) == nullptr) continue;
    pod.shared_losses
        ["the labels of namespaces, which affinities select, are unknown; add `namespaces` to "
         "`kubectl get`"] = Errs::Either;
  }
  // List only the namespaces that the term treats differently from an unknown namespace, so that
  // the condition is also correct for namespaces that are created later.
  const bool usually = selects_namespace(*term.namespace_selector, kUnmatchableLabel);
  std::vector<std::string> exceptions;
  for (const std::string& name : names) {
    const bool listed =
        std::find(term.namespaces.begin(), term.namespaces.end(), name) != term.namespaces.end();
    if ((listed || selects_namespace(*term.namespace_selector, name)) != usually) {
      exceptions.push_back(name);
    }
  }
  Condition condition = one_of(kNamespace, std::move(exceptions));
  condition.negated = usually;
  return condition;
}

SnapshotAmounts Facts::needs_of(PodShape& pod) const {
  SnapshotAmounts needs;
  for (const auto& [name, amount] : pod.requests) {
    const std::int64_t milli = scenario_milli(name, amount, Rounding::Up);
    if (milli != scenario_milli(name, amount, Rounding::Down)) {
      pod.shared_losses[kRoundedRequests] = Errs::Pessimistic;
    }
    if (name != "cpu" && !is_in_bytes(name) && milli > kExtendedMilliMax) {
      pod.shared_losses["left out requests for more than a million of an extended resource"] =
          Errs::Optimistic;
      continue;
    }
    if (is_gpu(name)) needs.gpus += milli;
    if (milli > 0 && find(kCardsFact, name) == nullptr) needs[scenario_name(name)] = milli;
  }
  return needs;
}

SnapshotAmounts Facts::resolve(PodShape& pod) {
  resolve_priority(pod);
  resolve_volumes(pod);
  for (PodTerm& term : std::exchange(pod.terms, {})) {
    if (!term.namespace_selector || !term.namespace_selector->empty())
      term.neighbours.tasks.push_back(namespaces_of(term, pod));
    if (term.weight == 0) {
      (term.is_anti_affinity ? pod.rules.anti_affinity : pod.rules.affinity)
          .push_back(std::move(term.neighbours));
    } else {
      pod.rules.prefers.neighbours.push_back({std::move(term.neighbours.tasks),
                                              std::move(term.neighbours.per),
                                              term.is_anti_affinity ? -term.weight : term.weight});
    }
  }
  for (auto* const rules : {&pod.rules.spread, &pod.rules.prefers.spread}) {
    for (placement::SpreadRule& rule : *rules) {
      if (has_terminating_pods_) rule.tasks.push_back(negated(having(kTerminating)));
    }
  }
  return needs_of(pod);
}

}  // namespace meseta::planning::kubernetes
