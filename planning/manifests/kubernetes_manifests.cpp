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

// Whether a custom object looks as if its operator starts pods.
bool tells_of_pods(Json value) {
  for (const auto& [key, inner] : members_in(value, "")) {
    if (is_one_of(key, {"containers", "replicas", "instances", "image", "chart", "chartRef",
                        "repoURL", "nodeSets"}) ||
        tells_of_pods(inner)) {
      return true;
    }
  }
  return std::ranges::any_of(list_in(value, ""), tells_of_pods);
}

// The pods that run at the same time.
std::int64_t wanted_pods(Field spec, std::string_view kind) {
  if (!kind.ends_with("Job")) return spec["replicas"].integer(0, kReplicasMax).value_or(1);
  return std::min(spec["parallelism"].integer(0, kReplicasMax).value_or(1),
                  spec["completions"].integer().value_or(kReplicasMax));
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

// A rule at the wrong depth would count as no rule. kubectl refuses it too.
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
      if (other[key]) other[key].refuse("it in the spec of the pod, beside `containers`");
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

void make_daemon(Field spec, placement::Rules& rules) {
  const auto tolerate = [&](const std::string& state, placement::Effect effect) {
    rules.tolerations.push_back({"node.kubernetes.io/" + state, std::nullopt, effect});
  };
  rules.every_agent = true;
  for (const char* const state : {"not-ready", "unreachable"})
    tolerate(state, placement::Effect::NoExecute);
  for (const char* const state :
       {"disk-pressure", "memory-pressure", "pid-pressure", "unschedulable"}) {
    tolerate(state, placement::Effect::NoSchedule);
  }
  if (spec["hostNetwork"].is_true()) tolerate("network-unavailable", placement::Effect::NoSchedule);
}

// Such a pod passes the scheduler by, and the kubelet tests less.
void tie_to_node(std::string node, PodShape& pod) {
  pod.rules.constraints.push_back(one_of("hostname", {std::move(node)}));
  pod.rules.tolerations.push_back({.effect = placement::Effect::NoSchedule});
  pod.rules.spread.clear();
  pod.rules.preempts = false;
  pod.terms.clear();
}

bool asks_for_sidecar(const Labels& labels) {
  return std::ranges::any_of(labels, [](const placement::Label& label) {
    return is_one_of(label.name, {"istio-injection", "istio.io/rev", "sidecar.istio.io/inject",
                                  "linkerd.io/inject", "vault.hashicorp.com/agent-inject",
                                  "dapr.io/enabled"}) &&
           !is_one_of(label.value, {"false", "disabled"});
  });
}

DemandShape demand_of(SeenAmounts needs, const PodShape& pod) {
  DemandShape made{.cards = static_cast<std::uint32_t>((needs.gpus + 999) / 1000),
                   .priority = static_cast<Priority>(pod.priority.value_or(0))};
  needs.others.insert(
      {{"cpus", needs.cpus}, {"mem", needs.mem}, {"disk", needs.disk}, {"gpus", needs.gpus}});
  for (const auto& [name, milli] : needs.others)
    made.resources.add(Resource::of(ResourceName(name), Quantity{milli}));
  return made;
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
                ". If this is a template of a chart, give the output of `helm template`");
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
    // An object that is applied again replaces the earlier one.
    std::size_t at = waiting_.size();
    if (metadata["name"])
      at = positions_.try_emplace(std::string(kind) + "/" + space + "/" + name, at).first->second;
    waiting_.resize(std::max(waiting_.size(), at + 1));
    waiting_[at] = {source, std::string(kind), space, name, value_text(object.json())};
  } else if (kind == "Kustomization" && !spec) {
    object["kind"].refuse("the output of `kubectl kustomize`");
  } else if (!facts_.read(object, kind, space)) {
    ++skipped_[std::string(kind)];
    if (kind == "ResourceQuota")
      lose("left out the resource quotas in the manifests", Errs::Either, 0);
    if (spec && kind != "CustomResourceDefinition" && !kind.ends_with("Policy") &&
        tells_of_pods(spec.json())) {
      lose("left out the pods that an operator starts for the kind " + std::string(kind),
           Errs::Optimistic, 0);
    }
  } else if (kind == "Namespace") {
    for (const Field label : metadata["labels"].members()) {
      if (facts_.find(kSelectedSpaceLabelFact, label.key()) == nullptr) continue;
      lose("the affinities of running pods do not see new labels of namespaces", Errs::Either, 0);
    }
  }
}

void ManifestReader::admit(Field pod, PodShape& shape) const {
  const Field spec = pod["spec"];
  const std::string runtime = spec["runtimeClassName"].scalar();
  if (const Facts::Fact* const fact = facts_.find("RuntimeClass", runtime)) {
    if (!spec["overhead"]) add_amounts(shape.requests, facts_.amounts("RuntimeClass", runtime));
    std::ranges::copy(fact->constraints, std::back_inserter(shape.rules.constraints));
    std::ranges::copy(fact->tolerations, std::back_inserter(shape.rules.tolerations));
  } else if (!runtime.empty()) {
    shape.losses
        ["the overhead and the nodes of runtime classes are unknown; add `runtimeclasses` to "
         "`kubectl get`"] = Errs::Either;
  }
  const Facts::Fact* const range = facts_.find("LimitRange", shape.space);
  if (range != nullptr && find_label(range->labels, ".bounds") != nullptr) {
    shape.losses["left out the bounds of limit ranges, for which the API server can refuse pods"] =
        Errs::Optimistic;
  }
  for (const char* const name : {"cpu", "memory"}) {
    if (facts_.find("ResourceQuota", shape.space + "/" + name) == nullptr || spec["resources"] ||
        facts_.amounts("LimitRange", shape.space).contains(name))
      continue;
    if (pod_requests(pod, {{name, 1}}) == pod_requests(pod, {})) continue;
    shape.losses["the API server refuses containers that do not request what a quota limits"] =
        Errs::Optimistic;
  }
  const Facts::Fact* const space = facts_.find("Namespace", shape.space);
  if (asks_for_sidecar(shape.rules.labels) ||
      asks_for_sidecar(read_labels(pod["metadata"]["annotations"])) ||
      (space != nullptr && asks_for_sidecar(space->labels))) {
    shape.losses["left out the containers that a webhook adds to pods"] = Errs::Optimistic;
  }
  if (!spec["nodeName"].text().empty()) tie_to_node(read_value(spec["nodeName"]), shape);
}

void ManifestReader::add_workload(Field object, const Waiting& workload) {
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
  PodShape shape =
      read_pod(pod, space, controller_labels(kind, name), facts_.amounts("LimitRange", space));
  shape.rules.name = name;
  shape.rules.replaced = kind != "Pod";
  shape.rules.prefers.default_spread = has_default_spread(pod, kind);
  if (kind == "DaemonSet") make_daemon(pod["spec"], shape.rules);
  for (const Field claim : spec["volumeClaimTemplates"].items()) {
    std::erase(shape.claims, space + "/" + claim["metadata"]["name"].scalar());
    shape.new_claims.push_back(storage_class_of(claim));
  }
  for (const std::string& claim : shape.claims) {
    const Facts::Fact* const fact = facts_.find("PersistentVolumeClaim", claim);
    if (fact == nullptr || find_label(fact->labels, ".once") == nullptr) continue;
    shape.losses["pods that share a volume for one node or one pod can be placed apart"] =
        Errs::Optimistic;
  }
  admit(pod, shape);
  SeenAmounts needs = facts_.resolve(shape);
  if (needs.gpus % 1000 != 0 || needs.gpus / 1000 > Cards::kCountMax) {
    pod["spec"]["containers"].refuse("containers with whole GPUs, at most 1024");
  }
  adapt_to_cluster(shape, needs, cluster_, facts_);
  for (const auto& [what, errs] : shape.losses) lose(what, errs, count);
  if (needs == SeenAmounts{}) without_requests_.push_back(name);
  into_.workloads.push_back(
      {kind, name, space, count, demand_of(std::move(needs), shape), std::move(shape.rules)});
  into_.workloads.back().autoscaled =
      !spec["replicas"] || (count > 0 && scale(".min") + scale(".max") > 0);
  into_.workloads.back().count_max = scale(".max");
  if (kind == "Deployment") read_update_strategy(spec["strategy"], into_.workloads.back());
}

void ManifestReader::lose(const std::string& what, Errs errs, std::uint64_t tasks) {
  auto loss = std::ranges::find(into_.losses, what, &ImportLoss::what);
  if (loss == into_.losses.end())
    loss = into_.losses.insert(loss, ImportLoss{.what = what, .errs = errs});
  loss->tasks += tasks;
}

Result<void> ManifestReader::finish() {
  facts_.bind_claims();
  for (const Waiting& workload : waiting_) facts_.learn({.space = workload.space});
  simdjson::dom::parser parser;
  for (const Waiting& workload : waiting_) {
    std::string error;
    Json object;
    if (const auto failure = parser.parse(workload.json).get(object);
        failure == simdjson::SUCCESS) {
      add_workload(Field(object, error), workload);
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
    if (!names.empty()) into_.notes.push_back(what + ": " + separated(names, ", ") + ".");
  };
  note("Skipped", kinds);
  note("These request no resources", without_requests_);
  return {};
}

}  // namespace meseta::planning::kubernetes
