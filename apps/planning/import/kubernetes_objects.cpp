#include "planning/import/kubernetes_objects.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "planning/import/kubernetes_admission.hpp"
#include "planning/import/kubernetes_groups.hpp"
#include "planning/import/kubernetes_node.hpp"
#include "planning/import/kubernetes_stream.hpp"

namespace meseta::planning {

namespace kubernetes {

namespace {

struct PodOwner {
  std::string_view kind;
  std::string_view name;
};

bool is_known_owner(std::string_view kind) {
  return is_one_of(kind, {"ReplicaSet", "DaemonSet", "StatefulSet", "Job", "Node",
                          "ReplicationController", "Deployment"});
}

PodOwner owner_of(Field metadata, std::string_view node) {
  PodOwner found;
  for (const Field owner : metadata["ownerReferences"].items()) {
    const std::string_view kind = owner["kind"].text();
    if (owner["controller"] ? owner["controller"].is_true() : is_known_owner(kind))
      found = {kind, owner["name"].text()};
  }
  if (found.kind != "Node" && !metadata["annotations"]["kubernetes.io/config.mirror"]) return found;
  // A static pod's name is the name from its manifest file, followed by the name of its node.
  // Remove the node's name.
  std::string_view name = metadata["name"].text();
  if (name.ends_with(node)) name.remove_suffix(node.size());
  if (name.ends_with('-')) name.remove_suffix(1);
  return {"Node", name};
}

bool is_ready(Field status) {
  for (const Field condition : status["conditions"].items()) {
    if (condition["type"].text() == "Ready")
      return is_one_of(condition["status"].scalar(), {"True", "true"});
  }
  return status["phase"].text() != "Pending";
}

// Returns the annotation that stops an autoscaler from removing the pod's node, or an empty string
// if the pod has none.
std::string_view no_evict_annotation(Field annotations, std::string_view owner_kind) {
  if (!annotations) return "";
  for (const char* const mark : {"karpenter.sh/do-not-disrupt", "karpenter.sh/do-not-evict"}) {
    if (annotations[mark].scalar() == "true") return mark;
  }
  const bool unsafe =
      annotations["cluster-autoscaler.kubernetes.io/safe-to-evict"].scalar() == "false";
  return unsafe && !is_one_of(owner_kind, {"DaemonSet", "Node"})
             ? "cluster-autoscaler.kubernetes.io/safe-to-evict=false"
             : "";
}

// Returns true if a custom controller has pinned the pod to its node. A Kubernetes operator that
// runs a pod on each node sets `nodeName` itself. The managed fields show this, but kubectl hides
// them by default, so a label whose value is the node's name also counts as evidence.
bool is_pinned_by_operator(Field metadata, std::string_view owner_kind, std::string_view node) {
  if (node.empty() || owner_kind.empty() || is_known_owner(owner_kind)) return false;
  for (const Field entry : metadata["managedFields"].items()) {
    if (entry["fieldsV1"]["f:spec"]["f:nodeName"]) return true;
  }
  return std::ranges::count(read_labels(metadata["labels"]), node, &placement::Label::value) > 0;
}

void apply_state(PodGroup& group) {
  PodShape& pod = group.shape;
  pod.rules.replaced = !group.owner_kind.empty() || group.terminating;
  if (!pod.node.empty()) {
    pod.losses
        ["pods that a custom controller ties to a node cannot move, though it may not need them "
         "elsewhere"] = Errs::Pessimistic;
  } else if (!group.owner_kind.empty() && !is_known_owner(group.owner_kind)) {
    pod.losses["custom controllers are assumed to replace the pods that a drain ends"] =
        Errs::Optimistic;
  }
  if (!group.terminating) return;
  pod.rules.labels.push_back({kTerminating, "true"});
  pod.shared_losses["pods that are being deleted still hold their resources"] = Errs::Pessimistic;
  if (is_one_of(group.owner_kind, {"StatefulSet", "DaemonSet", "Node"})) return;
  // The pod's replacement already exists. So treat the pod like a daemon that ends with its node
  // and is never started on a new node.
  pod.rules.every_agent = true;
  pod.rules.constraints = {having(kUnmatchableLabel)};
}

}  // namespace

class ClusterReader {
 public:
  explicit ClusterReader(ClusterSnapshot& into) : into_(into) {}

  void add(Field object, std::string_view kind) {
    const Field metadata = object["metadata"];
    if (!kinds_.contains(kind)) kinds_.emplace(kind);
    if (kind.ends_with("List")) {
      // kubectl writes a list's `kind` last, and truncated YAML is still valid. So a missing `kind`
      // suggests a truncated file.
      if (object["apiVersion"] && !object["kind"])
        into_.add_loss("a list has no kind, so its file may be truncated");
      has_last_page_[std::string(kind)] |= metadata["continue"].text().empty();
      return;
    }
    if (kind == "Status")
      return object["message"].refuse("objects instead of this API server error");
    if (metadata["name"].text().empty()) return metadata["name"].refuse("metadata.name");
    const std::string space(metadata["namespace"].text("default"));
    note_time(metadata["creationTimestamp"]);
    if (kind == "Pod") return add_pod(object, space);
    const std::string name = space + "/" + metadata["name"].scalar();
    // Custom resources can use the same kind names as built-in objects, such as the `Node` of a
    // storage system.
    const std::string_view group = object["apiVersion"].text();
    const bool custom = group.find('.') != std::string_view::npos &&
                        group.find(".k8s.io/") == std::string_view::npos;
    if (kind == "Node" && !custom) {
      into_.agents.push_back(read_node(object));
      for (const Field condition : object["status"]["conditions"].items())
        note_time(condition["lastHeartbeatTime"]);
      if (!object["spec"] || !metadata["labels"] || !object["status"]["allocatable"]["pods"]) {
        into_.add_loss(
            "nodes lack fields that every real node has, so taints or limits may be missing",
            into_.agents.back().name, {Errs::Either, 0, 1});
      }
    } else if (kind == "DaemonSet") {
      daemon_sets_[name] = read_daemon_set(object, space);
    } else if (!custom &&
               is_one_of(kind, {"ReplicaSet", "StatefulSet", "ReplicationController", "Job"})) {
      if (auto owner = read_owner(object, kind, space))
        owners_[std::string(kind) + "/" + name] = *std::move(owner);
    } else if (kind == "PodDisruptionBudget") {
      budgets_[name] = read_budget(object, space);
    } else if (kind == "ResourceQuota") {
      add_quota(object, space);
    } else if (kind == "MutatingWebhookConfiguration") {
      webhooks_[read_value(metadata["name"])] = Webhook::read(object);
    } else if (kind == kUnknownKind) {
      into_.add_remark("left out objects without a kind", name);
    } else if (kind == "CSINode") {
      add_attach_limits(object);
    } else if ((custom && kind != "ScaledObject") || !facts_.read(object, kind, space)) {
      into_.add_remark("left out objects that do not affect where pods run", std::string(kind));
    }
  }

  void finish() {
    into_.has_task_list = has("Pod");
    into_.preemption = true;
    facts_.bind_claims();
    resolve_gpus();
    resolve_webhooks();
    // Every complete list of priority classes contains `system-node-critical`.
    if (facts_.find("PriorityClass", "system-node-critical") != nullptr)
      facts_.add(kListedFact, "PriorityClass");
    if (has("RuntimeClass")) facts_.add(kListedFact, "RuntimeClass");
    for (const PodGroup& group : groups_) facts_.infer_from_pod(group.shape);
    resolve_replacements(groups_, owners_, facts_);
    add_idle_daemons(groups_, daemon_sets_, facts_);
    drop_unique_labels(groups_, budgets_, facts_);
    for (PodGroup& group : groups_) group.needs = facts_.resolve(group.shape);
    round_nodes();
    resolve_daemons(groups_, daemon_sets_, into_);
    into_.budgets = resolve_budgets(groups_, budgets_);
    check_claims();
    check_completeness();
    check_admission();
    for (PodGroup& group : groups_) add_tasks(group);
    for (placement::Rules& set : facts_.sets()) std::ignore = into_.add_rules(std::move(set));
  }

 private:
  [[nodiscard]] bool has(const std::string& kind) const {
    return kinds_.contains(kind) || kinds_.contains(kind + "List");
  }

  void note_time(Field time) {
    constexpr std::string_view kForm = "0000-00-00";
    const auto fits = [](char c, char form) {
      return form == '-' ? c == '-' : c >= '0' && c <= '9';
    };
    if (!time || !time.json().is_string()) return;
    const std::string_view day = time.text().substr(0, kForm.size());
    if (day > into_.date && std::ranges::equal(day, kForm, fits)) into_.date = day;
  }

  void add_pod(Field pod, const std::string& space) {
    const Field metadata = pod["metadata"];
    const Field status = pod["status"];
    std::string name(metadata["name"].text());
    const std::string_view node = pod["spec"]["nodeName"].text();
    const bool terminating = static_cast<bool>(metadata["deletionTimestamp"]);
    if (is_one_of(status["phase"].text(), {"Succeeded", "Failed"}) ||
        (terminating && node.empty())) {
      return into_.add_remark("left out pods that have ended", name);
    }
    if (node.empty() && !pod["spec"]["schedulingGates"].items().empty()) {
      return into_.add_loss("left out pods that wait at scheduling gates", name,
                            {Errs::Optimistic, 1});
    }
    std::unordered_set<std::string>& names = pods_[space];
    if (!names.insert(name).second)
      return into_.add_remark("left out pods that are listed more than once", name);
    if (node.empty() && !status["nominatedNodeName"].text().empty()) {
      into_.add_loss("no capacity is kept for waiting pods that have preempted others", name,
                     {Errs::Optimistic, 1});
    }
    const PodOwner owner = owner_of(metadata, node);
    const bool ready = !node.empty() && is_ready(status);
    const bool changed = metadata["generation"].integer(0, INT64_MAX) > 1;
    const std::string_view mark =
        terminating ? "" : no_evict_annotation(metadata["annotations"], owner.kind);
    const std::string_view tie = is_pinned_by_operator(metadata, owner.kind, node) ? node : "";
    fingerprint_.assign({node.empty() ? 'w' : '-', ready ? 'r' : '-', terminating ? 't' : '-',
                         changed ? 'c' : '-'});
    for (const std::string_view part : {std::string_view(space), owner.kind, owner.name, mark, tie})
      fingerprint_.append(part) += '\0';
    append_fingerprint(fingerprint_, pod, owner.kind != "DaemonSet" || node.empty());
    const auto [known, is_new] = group_of_.try_emplace(fingerprint_, groups_.size());
    if (is_new) {
      groups_.push_back({.shape = read_pod(pod, owner.kind, space),
                         .owner_kind = std::string(owner.kind),
                         .owner = space + "/" + std::string(owner.name),
                         .waits = node.empty(),
                         .ready = ready,
                         .terminating = terminating});
      PodShape& shape = groups_.back().shape;
      groups_.back().changed = changed || shape.requests != shape.resources.scheduled();
      shape.rules.name = space + "." + (owner.name.empty() ? name : std::string(owner.name));
      shape.rules.keeps_agent = mark;
      shape.node = tie;
      apply_state(groups_.back());
      if (!pod["spec"]["schedulerName"]) {
        shape.shared_losses["pods lack fields that every real pod has, so rules may be missing"] =
            Errs::Either;
      }
    }
    groups_[known->second].members.push_back(
        {std::move(name), std::string(node), names.size() - 1});
  }

  // Adds a resource quota. All quotas of a namespace apply at once, so the role gets the lowest
  // limit for each resource.
  void add_quota(Field object, const std::string& space) {
    facts_.read(object, "ResourceQuota", space);
    for (const Field hard : object["spec"]["hard"].members()) {
      const std::string key(hard.key());
      if (pod_quota_key(key).empty())
        into_.add_remark("left out quotas for objects other than pods", key);
    }
    const PodQuota quota = PodQuota::read(object);
    for (const auto& [key, amount] : quota.hard) {
      if (!quota.limits_role(key)) continue;
      const std::string name = key.substr(key.find('.') + 1);
      const std::int64_t milli = scenario_milli(name, amount, Rounding::Down);
      std::int64_t& limit =
          into_.quotas[space].limits.try_emplace(scenario_name(name), milli).first->second;
      limit = std::min(limit, milli);
    }
  }

  void add_attach_limits(Field node) {
    for (const Field driver : node["spec"]["drivers"].items()) {
      const std::int64_t count = driver["allocatable"]["count"].integer().value_or(INT32_MAX);
      std::int64_t& least =
          attach_limits_.try_emplace(driver["name"].scalar(), count).first->second;
      least = std::min(least, count);
    }
  }

  // Decides how GPUs are represented. The GPUs of all vendors are counted in `gpus`. If the cluster
  // has several GPU resources, each also stays as a separate scalar. If it has only one, that
  // scalar is removed.
  void resolve_gpus() {
    std::set<std::string> names;
    const auto note = [&](const Amounts& amounts) {
      for (const auto& [name, amount] : amounts) {
        if (is_gpu(name)) names.insert(name);
      }
    };
    for (const SnapshotAgent& agent : into_.agents) note(agent.total.others);
    if (names.empty()) {
      for (const PodGroup& group : groups_) note(group.shape.requests);
      for (const auto& [space, quota] : into_.quotas) note(quota.limits);
    }
    if (names.size() != 1) return;
    const std::string& name = *names.begin();
    facts_.add(kCardsFact, name);
    for (SnapshotAgent& agent : into_.agents) agent.total.others.erase(name);
    for (auto& [space, quota] : into_.quotas) {
      if (const auto limit = quota.limits.extract(name)) quota.limits["gpus"] = limit.mapped();
    }
  }

  void resolve_webhooks() {
    for (auto& [name, hooks] : webhooks_) {
      if (is_harmless_webhook(name, into_.agents)) {
        into_.add_remark("left out well-known webhooks that do not change where pods run", name);
      } else {
        facts_.add_webhooks(name, std::move(hooks));
      }
    }
  }

  void check_claims() {
    const auto label_of = [&](const std::string& claim, const char* key) {
      const Facts::Fact* const fact = facts_.find("PersistentVolumeClaim", claim);
      return fact == nullptr ? nullptr : find_label(fact->labels, key);
    };
    std::unordered_map<std::string_view, std::size_t> users;
    for (const PodGroup& group : groups_) {
      for (const std::string& claim : group.shape.claims) users[claim] += group.members.size();
    }
    std::map<std::string, std::int64_t> volumes;  // The number of volumes for each storage driver.
    for (const auto& [name, claim] : facts_.all("PersistentVolumeClaim")) {
      if (const std::string* const driver = find_label(claim.labels, ".driver")) ++volumes[*driver];
    }
    for (PodGroup& group : groups_) {
      for (const std::string& claim : group.shape.claims) {
        if (users[claim] > 1 && label_of(claim, ".once") != nullptr) {
          group.shape.losses
              ["pods that share a single-node or single-pod volume may be placed on different "
               "nodes"] = Errs::Optimistic;
        }
        const std::string* const driver = label_of(claim, ".driver");
        if (driver == nullptr) continue;
        const auto limit = attach_limits_.find(*driver);
        if (limit == attach_limits_.end() || volumes[*driver] > limit->second) {
          group.shape.losses["left out the limits on the volumes that a node can attach"] =
              Errs::Optimistic;
        }
      }
    }
  }

  // Rounds the memory and disk of nodes. Identical machines report sizes that differ by a few KiB,
  // which would put them into different agent classes. If all requests are whole MiB, no pod can
  // use the fraction, so it is dropped. Otherwise, nodes with the same number of whole MiB all get
  // the smallest of their sizes.
  void round_nodes() {
    std::set<std::string> reduced;
    for (const auto size : {&SnapshotAmounts::mem, &SnapshotAmounts::disk}) {
      const bool matters = std::ranges::any_of(
          groups_, [&](const PodGroup& group) { return group.needs.*size % 1000 != 0; });
      // The exact sizes, grouped by their whole MiB.
      std::map<std::int64_t, std::set<std::int64_t>> sizes;
      for (const SnapshotAgent& agent : into_.agents)
        sizes[agent.total.*size / 1000].insert(agent.total.*size);
      for (SnapshotAgent& agent : into_.agents) {
        std::int64_t& own = agent.total.*size;
        const std::int64_t kept = matters ? *sizes[own / 1000].begin() : own / 1000 * 1000;
        if (matters && kept < own) reduced.insert(agent.name);
        own = kept;
      }
    }
    for (const std::string& name : reduced)
      into_.add_loss("nodes that differ by less than a MiB are given the size of the smallest",
                     name, {Errs::Pessimistic, 0, 1});
  }

  void check_pod_list() {
    std::unordered_set<std::string_view> used;
    for (const PodGroup& group : groups_) {
      for (const PodGroup::Member& member : group.members) used.insert(member.node);
    }
    const std::size_t nodes = into_.agents.size();
    if (pods_.size() == 1 || (!pods_.contains("kube-system") && !pods_.contains("openshift-dns"))) {
      into_.add_loss(
          "the pods are all in one namespace, or none is in kube-system, so others may be missing; "
          "use `kubectl get -A`",
          "", {Errs::Optimistic, 0, nodes});
    } else if (2 * used.size() < nodes) {
      into_.add_loss("most nodes have no pod at all, so pods may be missing", "",
                     {Errs::Optimistic, 0, nodes - used.size()});
    }
  }

  // Records a loss for each kind of object that may be missing from the files. This must be
  // guessed, because kubectl's output does not say which kinds were requested.
  void check_completeness() {
    std::uint64_t pods = 0;
    for (const auto& [space, names] : pods_) pods += names.size();
    if (has("Pod")) check_pod_list();
    // Every cluster has objects of these three kinds, so their presence shows that the user ran the
    // full kubectl command from the manual.
    const bool asked_for_all = has("PriorityClass") && has("Namespace") && has("CSINode");
    if (pods > 0 && !has("PodDisruptionBudget")) {
      if (!asked_for_all) {
        into_.add_loss("disruption budgets can forbid a drain, if `kubectl get pdb -A` lists any",
                       "", {Errs::Optimistic, pods}, {.of_evictions = true});
      } else {
        into_.add_remark(
            "the files have no disruption budgets, so the cluster is assumed to have none");
      }
    }
    if (!asked_for_all && !(has("ResourceQuota") && has("LimitRange"))) {
      into_.add_loss(
          "quotas and limit ranges can stop pods, if `kubectl get quota,limits -A` lists any", "",
          {Errs::Optimistic, pods});
    } else if (!has("Namespace")) {
      into_.add_loss("Pod Security can stop pods; add `namespaces` to `kubectl get`", "",
                     {Errs::Optimistic, pods});
    }
    for (const auto& [kind, complete] : has_last_page_) {
      if (!complete)
        into_.add_loss("a list from the API server lacks its last page", kind,
                       {Errs::Either, 0, into_.agents.size()});
    }
  }

  // Records the admission rules of each namespace as losses. A task that a planning question
  // invents is not a pod, so admission is not applied to it.
  void check_admission() {
    Admission admission(facts_);
    for (const auto& [space, fact] : facts_.all("Namespace")) {
      std::map<std::string, Errs> losses;
      for (const std::string& text : admission.webhook_losses(space, {}))
        losses[text] = Errs::Either;
      for (const auto& [name, quota] : admission.quotas(space)) {
        for (const auto& [key, amount] : quota.hard) {
          if (quota.limits_role(key)) continue;
          losses
              ["copies of a task are not checked against quotas that have scopes, or that cap "
               "limits or the pod count"] = Errs::Optimistic;
        }
      }
      if (!fact.constraints.empty())
        losses["only pods from manifests get their namespace's node selector"] = Errs::Optimistic;
      for (const auto& [text, errs] : losses)
        into_.add_loss(text, space, {errs}, {.roles = {space}});
    }
  }

  void add_tasks(PodGroup& group) {
    PodShape& pod = group.shape;
    const std::uint32_t rules = into_.add_rules(std::move(pod.rules));
    if (group.members.empty()) return;
    SnapshotFramework& framework = into_.frameworks[pod.space];
    framework.name = framework.role = pod.space;
    framework.tasks.resize(pods_[pod.space].size());
    const LossScope scope{.rules = {rules}};
    const auto priority = static_cast<Priority>(pod.priority.value_or(0));
    if (priority > 0) into_.quotas[pod.space].priority_max = kPriorityMax;
    for (PodGroup::Member& member : group.members) {
      for (const auto& [text, errs] : pod.shared_losses)
        into_.add_loss(text, member.name, {errs, 1});
      for (const auto& [text, errs] : pod.losses)
        into_.add_loss(text, member.name, {errs, 1}, scope);
      framework.tasks[member.position] = {
          .name = std::move(member.name),
          .agent = std::move(member.node),
          .needs = group.needs,
          .priority = priority == 0 ? std::nullopt : std::optional(priority),
          .rules = rules};
    }
  }

  ClusterSnapshot& into_;
  Facts facts_;
  std::vector<PodGroup> groups_;
  // Maps each pod fingerprint to the index of its group.
  std::unordered_map<std::string, std::size_t> group_of_;
  std::string fingerprint_;
  // The names of the pods in each namespace.
  std::unordered_map<std::string, std::unordered_set<std::string>> pods_;
  Owners owners_;
  DaemonSets daemon_sets_;
  DisruptionBudgets budgets_;
  // The webhooks, keyed by the name of their configuration.
  std::map<std::string, std::vector<Labels>> webhooks_;
  // For each storage driver, the lowest limit on attached volumes that any node has.
  std::map<std::string, std::int64_t> attach_limits_;
  std::set<std::string, std::less<>> kinds_;
  // For each kind of list, whether its last page has been read.
  std::map<std::string, bool> has_last_page_;
};

}  // namespace kubernetes

KubernetesCluster::KubernetesCluster(ClusterSnapshot& into)
    : reader_(std::make_unique<kubernetes::ClusterReader>(into)) {}

KubernetesCluster::~KubernetesCluster() = default;

Result<void> KubernetesCluster::read(TextStream& text, const std::string& source) {
  return kubernetes::read_objects(
      text, source,
      [&](kubernetes::Field object, std::string_view kind) { reader_->add(object, kind); });
}

void KubernetesCluster::finish() { std::exchange(reader_, nullptr)->finish(); }

}  // namespace meseta::planning
