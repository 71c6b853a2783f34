#include "planning/import/kubernetes_node.hpp"

#include <algorithm>
#include <array>
#include <span>

#include "planning/import/kubernetes_amounts.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning::kubernetes {

namespace {

constexpr std::array kRegionLabels = {"topology.kubernetes.io/region",
                                      "failure-domain.beta.kubernetes.io/region"};
constexpr std::array kZoneLabels = {"topology.kubernetes.io/zone",
                                    "failure-domain.beta.kubernetes.io/zone"};
constexpr std::array kRackLabels = {"topology.kubernetes.io/rack", "topology.rook.io/rack"};
constexpr std::array kGpuModelLabels = {
    "nvidia.com/gpu.product",           "amd.com/gpu.product-name",
    "cloud.google.com/gke-accelerator", "karpenter.k8s.aws/instance-gpu-name",
    "k8s.amazonaws.com/accelerator",    "accelerator"};

std::string first_label(const Labels& labels, std::span<const char* const> names) {
  for (const char* const name : names) {
    if (const std::string* const value = find_label(labels, name)) return *value;
  }
  return "";
}

void read_capacity(Field status, SnapshotAgent& agent) {
  for (const char* const name : {"cpu", "memory"}) {
    if (const Field size = status["capacity"][name])
      agent.capacity[scenario_name(name)] =
          scenario_milli(name, read_limit(name, size), Rounding::Down);
  }
  for (const Field one : status[status["allocatable"] ? "allocatable" : "capacity"].members()) {
    const std::string name(one.key());
    if (name == "pods") {
      const auto pods = parse_quantity(one.scalar());
      if (!pods) one.refuse("a number such as 110");
      agent.terms.tasks_max = static_cast<std::uint32_t>(std::min(pods.value_or(0), 1e6));
    }
    if (!is_resource(name)) continue;
    const std::int64_t milli = scenario_milli(name, read_amount(name, one), Rounding::Down);
    if (milli > 0) agent.total[scenario_name(name)] = milli;
    if (is_gpu(name)) agent.total.gpus += milli;
  }
}

void read_schedulability(Field node, SnapshotAgent& agent) {
  for (const Field condition : node["status"]["conditions"].items()) {
    if (condition["type"].text() == "Ready" &&
        content_key(condition["status"].scalar()) != "true") {
      agent.closed_reason = "are not ready";
    }
  }
  const bool cordoned = node["spec"]["unschedulable"].is_true();
  if (cordoned) agent.closed_reason = "are cordoned";
  for (const Field taint : node["spec"]["taints"].items()) {
    const auto effect = taint["effect"].choice({"NoSchedule", "NoExecute", "PreferNoSchedule"});
    std::string key = read_key(taint["key"]);
    if (cordoned && key == placement::kCordonTaint) continue;
    agent.terms.taints.push_back({std::move(key), read_value(taint["value"]), effect_of(effect)});
  }
}

}  // namespace

SnapshotAgent read_node(Field node) {
  const std::string name(node["metadata"]["name"].text());
  SnapshotAgent agent{.id = name, .name = name};
  read_capacity(node["status"], agent);
  read_schedulability(node, agent);
  Labels& labels = agent.terms.labels;
  labels = read_labels(node["metadata"]["labels"]);
  for (placement::Label& label : labels) label.name = node_property(std::move(label.name));
  for (const char* const mark :
       {"cluster-autoscaler.kubernetes.io/scale-down-disabled", "karpenter.sh/do-not-disrupt",
        "karpenter.sh/do-not-consolidate"}) {
    if (node["metadata"]["annotations"][mark].scalar() != "true") continue;
    labels.push_back({std::string(placement::kKeptLabel), mark});
    break;
  }
  if (agent.total.gpus > 0) agent.gpu_model = first_label(labels, kGpuModelLabels);
  // A missing level above a known level is named `unknown`, so that the second name is always the
  // zone.
  agent.domain = {first_label(labels, kRegionLabels), first_label(labels, kZoneLabels),
                  first_label(labels, kRackLabels)};
  while (!agent.domain.empty() && agent.domain.back().empty()) agent.domain.pop_back();
  std::replace(agent.domain.begin(), agent.domain.end(), std::string(), std::string("unknown"));
  return agent;
}

}  // namespace meseta::planning::kubernetes
