#include "planning/import/kubernetes_objects.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "text/page_values.hpp"

namespace meseta::cli {

namespace {

using LabelNames = std::span<const char* const>;
using Labels = std::map<std::string, std::string>;

constexpr std::array kRegionLabels = {"topology.kubernetes.io/region",
                                      "failure-domain.beta.kubernetes.io/region"};
constexpr std::array kZoneLabels = {"topology.kubernetes.io/zone",
                                    "failure-domain.beta.kubernetes.io/zone"};
constexpr std::array kRackLabels = {"topology.kubernetes.io/rack", "topology.rook.io/rack"};
constexpr std::array kGpuModelLabels = {
    "nvidia.com/gpu.product",           "amd.com/gpu.product-name",
    "cloud.google.com/gke-accelerator", "karpenter.k8s.aws/instance-gpu-name",
    "k8s.amazonaws.com/accelerator",    "accelerator"};

std::string first_label(const Labels& labels, LabelNames names) {
  for (const char* const name : names) {
    if (const auto found = labels.find(name); found != labels.end()) return found->second;
  }
  return "";
}

Labels labels_in(Json object, std::string_view key) {
  Labels labels;
  for (const auto& [name, value] : members_in(object, key)) labels[name] = value_text(value);
  return labels;
}

// `100m`, `1.5Gi`, `2e3`. No value for another text.
std::optional<double> kubernetes_quantity(std::string_view text) {
  static constexpr std::pair<std::string_view, double> kSuffixes[] = {
      {"", 1},        {"n", 1e-9},    {"u", 1e-6},    {"m", 1e-3},   {"k", 1e3},     {"M", 1e6},
      {"G", 1e9},     {"T", 1e12},    {"P", 1e15},    {"E", 1e18},   {"Ki", 0x1p10}, {"Mi", 0x1p20},
      {"Gi", 0x1p30}, {"Ti", 0x1p40}, {"Pi", 0x1p50}, {"Ei", 0x1p60}};
  if (text.starts_with('+')) text.remove_prefix(1);
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || !std::isfinite(number) || number < 0) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  for (const auto& [suffix, factor] : kSuffixes) {
    if (text == suffix) return number * factor;
  }
  return std::nullopt;
}

// The name of the resource in a scenario. Empty if it has none.
std::string scenario_resource(const std::string& name) {
  if (name == "cpu") return "cpus";
  if (name == "memory") return "mem";
  if (name == "ephemeral-storage") return "disk";
  return name.ends_with("/gpu") || name == "gpu.intel.com/i915" ? "gpus" : "";
}

SeenAmounts larger_amounts(const SeenAmounts& a, const SeenAmounts& b) {
  return {std::max(a.cpus, b.cpus), std::max(a.mem, b.mem), std::max(a.disk, b.disk),
          std::max(a.gpus, b.gpus)};
}

class KubernetesReader {
 public:
  explicit KubernetesReader(ClusterSnapshot& into) : into_(into) {}

  void add(Json object, const std::string& kind) {
    name_ = text_in(object, "/metadata/name");
    if (kind != "Node" && kind != "Pod" && kind != "ResourceQuota") {
      return into_.lose("left out objects other than nodes, pods and resource quotas", kind);
    }
    if (name_.empty()) return into_.fail("a " + kind + " has no name; expected metadata.name");
    if (kind == "Node") return add_node(object);
    std::string space = text_in(object, "/metadata/namespace");
    if (space.empty()) space = "default";
    kind == "Pod" ? add_pod(object, space) : add_quota(object, space);
  }

 private:
  std::int64_t milli_of(const std::string& resource, const std::string& text) {
    const double unit = resource == "memory" || resource == "ephemeral-storage" ? 0x1p20 : 1;
    const double milli = kubernetes_quantity(text).value_or(-unit) / unit * 1000;
    if (milli >= 0 && milli <= static_cast<double>(kSeenMilliMax)) {
      return std::max<std::int64_t>(std::llround(milli), milli > 0 ? 1 : 0);
    }
    into_.fail(meseta::quoted(name_) + ": " + resource + " is " + meseta::quoted(text) +
               (milli < 0 ? "; expected a quantity such as 2, 500m or 4Gi"
                          : "; expected at most 1000000000" + std::string(unit > 1 ? "Mi" : "")));
    return 0;
  }

  SeenAmounts amounts_of(const Labels& resources, bool requested) {
    SeenAmounts amounts;
    for (const auto& [name, text] : resources) {
      if (std::int64_t* const amount = amounts.find(scenario_resource(name))) {
        *amount += milli_of(name, text);
      } else if (requested && text != "0") {
        into_.lose("left out requests other than for CPUs, memory, storage and GPUs", name);
      }
    }
    return amounts;
  }

  // A limit without a request is also the request.
  SeenAmounts requests_of(Json container) {
    Labels requests = labels_in(container, "/resources/requests");
    requests.merge(labels_in(container, "/resources/limits"));
    return amounts_of(requests, true);
  }

  // Init containers run one by one before the others. Those that always restart keep running.
  SeenAmounts requests_of_pod(Json spec) {
    SeenAmounts running;
    SeenAmounts starting;
    for (const Json container : list_in(spec, "initContainers")) {
      SeenAmounts then = running;
      then += requests_of(container);
      starting = larger_amounts(starting, then);
      if (text_in(container, "restartPolicy") == "Always") running = then;
    }
    for (const Json container : list_in(spec, "containers")) running += requests_of(container);
    SeenAmounts all = larger_amounts(running, starting);
    const SeenAmounts own = amounts_of(labels_in(spec, "/resources/requests"), true);
    if (own.cpus > 0) all.cpus = own.cpus;
    if (own.mem > 0) all.mem = own.mem;
    return all += amounts_of(labels_in(spec, "overhead"), true);
  }

  void add_pod(Json pod, const std::string& space) {
    into_.has_task_list = true;
    const std::string phase = text_in(pod, "/status/phase");
    if (phase == "Succeeded" || phase == "Failed") {
      return into_.lose("left out pods that have ended", name_);
    }
    const Json spec = object_in(pod, "spec");
    SeenTask made{
        .name = name_, .agent = text_in(spec, "nodeName"), .needs = requests_of_pod(spec)};
    const Labels selector = labels_in(spec, "nodeSelector");
    if (made.needs.gpus > 0) made.gpu_model = first_label(selector, kGpuModelLabels);
    if (selector.size() > (made.gpu_model.empty() ? 0U : 1U) || json_at(spec, "affinity") ||
        json_at(spec, "topologySpreadConstraints")) {
      into_.lose("left out the selectors, affinities and spread constraints of pods", name_);
    }
    if (text_in(pod, "/metadata/ownerReferences/0/kind") == "DaemonSet") {
      into_.lose("pods of daemon sets became tasks that can move to other agents", name_);
    }
    SeenFramework& framework = into_.frameworks[space];
    if (framework.name.empty()) framework.name = framework.role = space;
    framework.tasks.push_back(std::move(made));
  }

  void add_node(Json node) {
    const bool allocatable = json_at(node, "/status/allocatable").has_value();
    const Labels resources =
        labels_in(node, allocatable ? "/status/allocatable" : "/status/capacity");
    SeenAgent made{.id = name_, .name = name_, .total = amounts_of(resources, false)};
    made.attributes = labels_in(node, "/metadata/labels");
    if (made.total.gpus > 0) made.gpu_model = first_label(made.attributes, kGpuModelLabels);
    for (const char* const label : kGpuModelLabels) {
      const auto found = made.attributes.find(label);
      if (made.total.gpus == 0 || found == made.attributes.end()) continue;
      into_.gpu_models.try_emplace(found->second, made.gpu_model);
    }
    // A missing level keeps its place, so that the second name is always the zone.
    made.domain = {first_label(made.attributes, kRegionLabels),
                   first_label(made.attributes, kZoneLabels),
                   first_label(made.attributes, kRackLabels)};
    while (!made.domain.empty() && made.domain.back().empty()) made.domain.pop_back();
    std::replace(made.domain.begin(), made.domain.end(), std::string(), std::string("unknown"));
    made.closed = why_closed(node);
    into_.agents.push_back(std::move(made));
  }

  std::string why_closed(Json node) {
    if (is_set(node, "/spec/unschedulable")) return "are cordoned";
    for (const Json condition : list_in(node, "/status/conditions")) {
      if (text_in(condition, "type") == "Ready" && text_in(condition, "status") != "True") {
        return "are not ready";
      }
    }
    bool tainted = false;
    for (const Json taint : list_in(node, "/spec/taints")) {
      if (text_in(taint, "effect") == "PreferNoSchedule") continue;
      const std::string key = text_in(taint, "key");
      if (key == "node-role.kubernetes.io/control-plane" ||
          key == "node-role.kubernetes.io/master") {
        return "are kept for the control plane";
      }
      tainted = true;
    }
    if (tainted) into_.lose("left out the taints of nodes", name_);
    return "";
  }

  // All quotas of a namespace hold together.
  void add_quota(Json quota, const std::string& space) {
    if (json_at(quota, "/spec/scopes/0") || json_at(quota, "/spec/scopeSelector")) {
      return into_.lose("left out resource quotas with scopes", name_);
    }
    for (const auto& [key, text] : labels_in(quota, "/spec/hard")) {
      const std::string name = key.starts_with("requests.") ? key.substr(key.find('.') + 1) : key;
      const std::string resource = name.starts_with("limits.") ? "" : scenario_resource(name);
      if (resource.empty()) {
        into_.lose("left out quotas other than for requests of CPUs, memory, storage and GPUs",
                   key);
        continue;
      }
      const std::int64_t milli = milli_of(name, text);
      std::int64_t& limit = into_.quotas[space].limits.try_emplace(resource, milli).first->second;
      limit = std::min(limit, milli);
    }
  }

  ClusterSnapshot& into_;
  std::string name_;  // Of the object that is being read.
};

}  // namespace

bool read_kubernetes_objects(Json document, ClusterSnapshot& into) {
  const std::string kind = text_in(document, "kind");
  const bool is_list = has_list(document, "items");
  if (kind.empty() ? !is_list : !is_list && !json_at(document, "metadata")) return false;
  KubernetesReader reader(into);
  if (!is_list) reader.add(document, kind);
  if (kind == "PodList") into.has_task_list = true;
  // The API server leaves out the kind of the items of a `NodeList`.
  const std::string usual = kind.substr(0, kind.rfind("List"));
  for (const Json item : list_in(document, "items")) {
    const std::string own = text_in(item, "kind");
    reader.add(item, own.empty() ? usual : own);
  }
  return true;
}

}  // namespace meseta::cli
