#include "planning/manifests/kubernetes_manifests.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "planning/import/kubernetes_stream.hpp"
#include "planning/manifests/cluster_terms.hpp"

namespace meseta::planning::kubernetes {

namespace {

bool is_workload(Field object, std::string_view kind) {
  if (is_one_of(kind, {"Rollout", "DeploymentConfig"}))
    return static_cast<bool>(object["spec"]["template"]);
  return object["apiVersion"].text().find('.') == std::string_view::npos &&
         is_one_of(kind, {"Deployment", "StatefulSet", "DaemonSet", "ReplicaSet",
                          "ReplicationController", "Job", "CronJob", "Pod"});
}

// Returns true if objects of this kind are known to neither start nor change pods.
bool is_without_pods(Field object, std::string_view kind) {
  const std::string_view version = object["apiVersion"].text();
  const std::string_view group = version.substr(0, version.find('/'));
  if (group.ends_with(".k8s.io"))
    return !is_one_of(kind, {"Gateway", "VerticalPodAutoscaler", "MutatingAdmissionPolicy"});
  if (group == "monitoring.coreos.com")
    return is_one_of(kind, {"ServiceMonitor", "PodMonitor", "Probe", "PrometheusRule",
                            "ScrapeConfig", "AlertmanagerConfig"});
  if (group == "keda.sh") return kind.ends_with("TriggerAuthentication");
  if (group.find('.') != std::string_view::npos) {
    return is_one_of(group, {"cert-manager.io", "external-secrets.io", "networking.istio.io",
                             "security.istio.io", "traefik.io", "cilium.io", "route.openshift.io"});
  }
  return is_one_of(kind, {"ConfigMap", "Secret", "Service", "ServiceAccount", "Endpoints", "Event",
                          "PodTemplate", "PodDisruptionBudget", "PodSecurityPolicy", "Ingress",
                          "NetworkPolicy"});
}

// Returns the number of pods that the workload runs at the same time.
std::int64_t wanted_pods(Field spec, std::string_view kind) {
  if (!kind.ends_with("Job")) return spec["replicas"].integer(0, kReplicasMax).value_or(1);
  const std::int64_t parallelism = spec["parallelism"].integer(0, kReplicasMax).value_or(1);
  return std::min(parallelism, spec["completions"].integer().value_or(kReplicasMax));
}

void read_update_strategy(Field strategy, WantedWorkload& into) {
  if (strategy["type"].choice({"RollingUpdate", "Recreate"}) == "Recreate") return;
  const Field limit = strategy["rollingUpdate"]["maxUnavailable"];
  const std::string text = limit ? limit.scalar() : "25%";
  std::uint32_t number = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool percent = std::string_view(rest) == "%";
  if (error != std::errc{} || (percent ? number > 100 : *rest != '\0'))
    limit.refuse("a number of pods, or 0% to 100%");
  const bool surges = !is_one_of(strategy["rollingUpdate"]["maxSurge"].scalar(), {"0", "0%"});
  into.unavailable_percent = percent ? number : 0;
  into.unavailable_max = std::max(percent ? 0U : number, surges ? 0U : 1U);
}

Labels controller_labels(std::string_view kind, const std::string& name) {
  if (kind == "Deployment") return {{"pod-template-hash", "new-" + name}};
  if (kind == "Rollout") return {{"rollouts-pod-template-hash", "new-" + name}};
  if (kind == "StatefulSet" || kind == "DaemonSet")
    return {{"controller-revision-hash", "new-" + name}};
  if (kind.ends_with("Job")) return {{"job-name", name}, {"batch.kubernetes.io/job-name", name}};
  return {};
}

// Records an error for scheduling fields that are nested at the wrong level. They would otherwise
// be ignored silently, and kubectl refuses them too.
void check_depth_of_rules(Field spec, Field pod, bool has_template) {
  std::vector<Field> others = pod["spec"]["containers"].items();
  if (others.empty()) pod["spec"]["containers"].refuse("a pod with containers, not a patch");
  for (const Field container : others) {
    for (const char* const key : {"requests", "limits", "resource"}) {
      if (container[key]) container[key].refuse("requests and limits in `resources`");
    }
  }
  others.push_back(pod);
  if (has_template) others.push_back(spec);
  for (const Field other : others) {
    for (const char* const key : {"nodeSelector", "affinity", "tolerations",
                                  "topologySpreadConstraints", "priorityClassName"}) {
      if (other[key]) other[key].refuse("this key in the pod spec, beside `containers`");
    }
  }
  for (const Field sort : pod["spec"]["affinity"].members()) {
    if (!is_one_of(sort.key(), {"nodeAffinity", "podAffinity", "podAntiAffinity"})) {
      sort.refuse("only nodeAffinity, podAffinity and podAntiAffinity in `affinity`");
    }
    for (const Field terms : sort.members()) {
      if (terms.key() != kRequired && !terms.key().starts_with("preferred"))
        terms.refuse(kRequired);
    }
  }
}

bool asks_for_sidecar(const Labels& labels) {
  return std::ranges::any_of(labels, [](const placement::Label& label) {
    return is_one_of(label.name, {"istio-injection", "istio.io/rev", "sidecar.istio.io/inject",
                                  "linkerd.io/inject", "vault.hashicorp.com/agent-inject",
                                  "dapr.io/enabled"}) &&
           !is_one_of(label.value, {"false", "disabled"});
  });
}

void check_injection(Field pod, PodShape& shape, const Facts& facts) {
  const Facts::Fact* const space = facts.find("Namespace", shape.space);
  if (asks_for_sidecar(shape.rules.labels) ||
      asks_for_sidecar(read_labels(pod["metadata"]["annotations"])) ||
      (space != nullptr && asks_for_sidecar(space->labels))) {
    shape.losses["left out the containers that a webhook adds to pods"] = Errs::Optimistic;
  }
}

DemandShape demand_of(SnapshotAmounts needs, const PodShape& pod) {
  DemandShape demand{.cards = static_cast<std::uint32_t>((needs.gpus + 999) / 1000),
                     .priority = static_cast<Priority>(pod.priority.value_or(0))};
  needs.others.insert(
      {{"cpus", needs.cpus}, {"mem", needs.mem}, {"disk", needs.disk}, {"gpus", needs.gpus}});
  for (const auto& [name, milli] : needs.others)
    demand.resources.add(Resource::of(ResourceName(name), Quantity{milli}));
  return demand;
}

}  // namespace

ManifestReader::ManifestReader(const Scenario& cluster, std::string space, Manifests& into)
    : cluster_(cluster), space_(std::move(space)), into_(into), facts_(cluster.rules) {}

Result<void> ManifestReader::read(const std::string& text, const std::string& source) {
  TextStream stream(text);
  auto read = read_objects(stream, source,
                           [&](Field object, std::string_view kind) { add(object, kind, source); });
  if (read || text.find("{{") == std::string::npos) return read;
  return refuse(read.error().message +
                ". If this is a Helm chart template, pass the output of `helm template`");
}

void ManifestReader::add(Field object, std::string_view kind, const std::string& source) {
  if (kind.ends_with("List")) return;
  const Field metadata = object["metadata"];
  const Field spec = object["spec"];
  const std::string space(metadata["namespace"].text(space_));
  const std::string name(metadata["name"].text(metadata["generateName"].text()));
  const std::string hook = metadata["annotations"]["helm.sh/hook"].scalar();
  if (!hook.empty() && hook.find("install") == std::string::npos &&
      hook.find("upgrade") == std::string::npos) {
    ++skipped_[std::string(kind) + " (hook " + hook + ")"];
  } else if (is_workload(object, kind)) {
    if (name.empty()) metadata["name"].refuse("metadata.name");
    if (!validate_role(space)) metadata["namespace"].refuse("a name such as shop");
    // If the same object appears again, the later definition replaces the earlier one.
    std::size_t at = deferred_.size();
    if (metadata["name"])
      at = positions_.try_emplace(std::string(kind) + "/" + space + "/" + name, at).first->second;
    deferred_.resize(std::max(deferred_.size(), at + 1));
    deferred_[at] = {source, std::string(kind), space, name, value_text(object.json())};
  } else if (kind == "Kustomization" && !spec) {
    object["kind"].refuse("the output of `kubectl kustomize`");
  } else if (!facts_.read(object, kind, space)) {
    ++skipped_[std::string(kind)];
    if (!is_without_pods(object, kind))
      add_loss("left out the pods that an operator can start or change for objects of kind " +
                   std::string(kind),
               Errs::Optimistic, 0);
  } else if (kind == "ResourceQuota") {
    add_loss("left out the remaining capacity of the resource quotas in the manifests",
             Errs::Either, 0);
  } else if (kind == "Namespace") {
    for (const Field label : metadata["labels"].members()) {
      if (facts_.find(kSelectedSpaceLabelFact, label.key()) == nullptr) continue;
      add_loss("the affinities of running pods ignore new namespace labels", Errs::Either, 0);
    }
  }
}

std::int64_t ManifestReader::old_pods_max(const std::string& space, const std::string& name) const {
  const std::string start = name.substr(0, kGeneratedBaseMax);
  std::int64_t pods = 0;
  for (const FrameworkSpec& framework : cluster_.frameworks) {
    if (framework.role != space || !framework.trace) continue;
    const std::vector<TraceJob>& jobs = cluster_.traces[framework.trace->trace].jobs;
    pods += std::ranges::count_if(framework.trace->jobs, [&](std::uint32_t job) {
      return jobs[job].name.starts_with(start);
    });
  }
  return pods;
}

std::string ManifestReader::charge_quotas(const WantedWorkload& workload, PodShape& pod,
                                          Admission::Quotas& quotas) const {
  if (quotas.empty()) return "";
  std::int64_t pods = workload.count;
  if (workload.autoscaled) pods = std::max(pods, old_pods_max(pod.space, workload.name));
  if (pod.rules.every_agent) {
    pods = 0;
    for (const AgentClass& agents : cluster_.cluster) pods += agents.count;
  }
  // If a workload in this namespace replaces existing pods, the quota's use is uncertain, because a
  // scenario does not record how much an old pod frees in a quota.
  const auto blurs_use = [&](const Deferred& other) {
    return other.space == pod.space &&
           (other.kind == "DaemonSet" || old_pods_max(other.space, other.name) > 0);
  };
  std::int64_t admitted = pods;
  std::string tightest;
  for (const auto& [name, quota] : quotas) {
    for (const auto& [key, amount] : quota.charge(pod)) {
      if (quota.limits_role(key) || quota.remaining(key) / amount >= admitted) continue;
      admitted = std::max<std::int64_t>(0, quota.remaining(key) / amount);
      tightest = key;
    }
  }
  for (auto& [name, quota] : quotas) add_charges(quota.used, quota.charge(pod), admitted);
  if (admitted == pods) return "";
  if (std::ranges::any_of(deferred_, blurs_use)) {
    pod.losses["a quota for " + tightest + " may be too small for the new pods"] = Errs::Optimistic;
    return "";
  }
  if (admitted == 0) return "it exceeds the quota for " + tightest;
  pod.losses["if a quota admits only part of a workload, none of its pods is placed"] =
      Errs::Pessimistic;
  return "a quota for " + tightest + " has room for only " + std::to_string(admitted) + " of its " +
         std::to_string(pods) + " pods";
}

void ManifestReader::add_workload(Field object, const Deferred& workload, Admission& admission) {
  const auto& [source, kind, space, name, json] = workload;
  const Field spec = kind == "CronJob" ? object["spec"]["jobTemplate"]["spec"] : object["spec"];
  const Field pod = kind == "Pod" ? object : spec["template"];
  check_depth_of_rules(spec, pod, kind != "Pod");
  const auto scale = [&, target = kind + "/" + space + "/" + name](const char* bound) {
    return static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(facts_.number(kAutoscalerFact, target, bound), 0, kReplicasMax));
  };
  auto count = static_cast<std::uint32_t>(wanted_pods(spec, kind));
  if (count > 0) count = std::max(count, scale(".min"));
  WantedWorkload wanted{
      .kind = kind,
      .name = name,
      .role = space,
      .count = count,
      .autoscaled = !spec["replicas"] || (count > 0 && scale(".min") + scale(".max") > 0),
      .count_max = scale(".max"),
      .selected = read_labels(spec["selector"]["matchLabels"])};
  PodShape shape = read_template(pod, kind, space, controller_labels(kind, name));
  shape.rules.name = name;
  shape.rules.replaced = kind != "Pod";
  if (kind == "DaemonSet") make_daemon(pod["spec"], shape.rules);
  for (const Field claim : spec["volumeClaimTemplates"].items()) {
    std::erase(shape.claims, space + "/" + claim["metadata"]["name"].scalar());
    shape.new_claims.push_back(storage_class_of(claim));
  }
  for (const std::string& claim : shape.claims) {
    const Facts::Fact* const fact = facts_.find("PersistentVolumeClaim", claim);
    if (fact == nullptr || find_label(fact->labels, ".once") == nullptr) continue;
    shape.losses
        ["pods that share a single-node or single-pod volume may be placed on different nodes"] =
        Errs::Optimistic;
  }
  wanted.refusal = admission.admit(shape);
  if (wanted.refusal.empty())
    wanted.refusal = charge_quotas(wanted, shape, admission.quotas(space));
  check_injection(pod, shape, facts_);
  SnapshotAmounts needs = facts_.resolve(shape);
  if (needs.gpus % 1000 != 0 || needs.gpus / 1000 > Cards::kCountMax) {
    pod["spec"]["containers"].refuse(
        "containers that request a whole number of GPUs, at most 1024");
  }
  adapt_to_cluster(shape, needs, cluster_, facts_);
  shape.losses.merge(shape.shared_losses);
  for (const auto& [what, errs] : shape.losses) add_loss(what, errs, count);
  if (needs == SnapshotAmounts{}) without_requests_.push_back(name);
  wanted.needs = demand_of(std::move(needs), shape);
  wanted.rules = std::move(shape.rules);
  if (kind == "Deployment") read_update_strategy(spec["strategy"], wanted);
  into_.workloads.push_back(std::move(wanted));
}

void ManifestReader::add_loss(const std::string& what, Errs errs, std::uint64_t tasks) {
  auto loss = std::ranges::find(into_.losses, what, &ImportLoss::what);
  if (loss == into_.losses.end())
    loss = into_.losses.insert(loss, ImportLoss{.what = what, .error_direction = errs});
  loss->tasks += tasks;
}

Result<void> ManifestReader::finish() {
  facts_.bind_claims();
  for (const Deferred& workload : deferred_) facts_.infer_from_pod({.space = workload.space});
  Admission admission(facts_);
  simdjson::dom::parser parser;
  for (const Deferred& workload : deferred_) {
    std::string error;
    Json object;
    if (const auto failure = parser.parse(workload.json).get(object);
        failure == simdjson::SUCCESS) {
      add_workload(Field(object, error), workload, admission);
    } else {
      error = simdjson::error_message(failure);
    }
    if (!error.empty())
      return refuse(workload.source + ": " + workload.kind + " " + quote_input(workload.name) +
                    ": " + error);
  }
  std::vector<std::string> kinds;
  kinds.reserve(skipped_.size());
  for (const auto& [kind, count] : skipped_) kinds.push_back(std::to_string(count) + " " + kind);
  const auto note = [&](const std::string& what, const std::vector<std::string>& names) {
    if (!names.empty()) into_.notes.push_back(what + ": " + join_texts(names, ", ") + ".");
  };
  note("Skipped", kinds);
  note("Workloads without resource requests", without_requests_);
  return {};
}

}  // namespace meseta::planning::kubernetes
