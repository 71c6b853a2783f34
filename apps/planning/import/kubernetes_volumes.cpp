// This file has the part of Facts that works out which nodes can access a pod's volumes.
#include <algorithm>
#include <array>
#include <utility>

#include "planning/import/kubernetes_facts.hpp"

namespace meseta::planning::kubernetes {

namespace {

// The topology labels of volumes. Each deprecated label is followed by the label that replaces it.
constexpr std::array kVolumeLabels = {
    "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone",
    "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"};

// Splits the value of a volume's zone label. A volume in the two zones a and b has the value
// `a__b`.
std::vector<std::string> volume_zones(std::string_view text) {
  std::vector<std::string> zones;
  for (std::size_t end = text.find("__"); end != std::string_view::npos; end = text.find("__")) {
    zones.emplace_back(text.substr(0, end));
    text.remove_prefix(end + 2);
  }
  zones.emplace_back(text);
  return zones;
}

// Restricts the volume to the nodes in the zones and regions that its labels name. A node that has
// none of the topology labels can access every volume.
void read_volume_labels(Field labels, Facts::Fact& volume) {
  for (std::size_t i = 0; i < kVolumeLabels.size(); ++i) {
    const char* const key = kVolumeLabels[i];
    const std::vector<std::string> zones = volume_zones(read_value(labels[key]));
    if (std::find(zones.begin(), zones.end(), "") != zones.end()) continue;
    std::vector<Selector>& any = volume.volumes.emplace_back().any_of;
    any.push_back({one_of(key, zones)});
    if (i % 2 == 0) any.push_back({negated(having(key)), one_of(kVolumeLabels[i + 1], zones)});
    any.emplace_back();
    for (const char* const each : kVolumeLabels) any.back().push_back(negated(having(each)));
  }
}

Facts::Fact read_volume(Field volume) {
  Facts::Fact fact;
  const Field spec = volume["spec"];
  if (const Field required = spec["nodeAffinity"]["required"])
    fact.volumes = {{read_node_terms(required)}};
  read_volume_labels(volume["metadata"]["labels"], fact);
  std::string driver = spec["csi"]["driver"].scalar();
  if (spec["awsElasticBlockStore"]) driver = "ebs.csi.aws.com";
  if (spec["gcePersistentDisk"]) driver = "pd.csi.storage.gke.io";
  if (spec["azureDisk"]) driver = "disk.csi.azure.com";
  if (spec["cinder"]) driver = "cinder.csi.openstack.org";
  if (!driver.empty()) fact.labels = {{".driver", driver}};
  return fact;
}

Facts::Fact read_claim(Field claim) {
  Facts::Fact fact;
  if (const std::string volume = claim["spec"]["volumeName"].scalar(); !volume.empty()) {
    fact.labels.push_back({".volume", volume});
  } else if (const StorageClassName name = storage_class_of(claim)) {
    fact.labels.push_back({".class", *name});
  }
  const std::vector<Field> modes = claim["spec"]["accessModes"].items();
  if (modes.size() == 1 && modes[0].text().starts_with("ReadWriteOnce")) {
    fact.labels.push_back({".once", modes[0].text().ends_with("Pod") ? "pod" : "node"});
  }
  return fact;
}

Facts::Fact read_storage_class(Field storage) {
  Facts::Fact fact;
  if (storage["metadata"]["annotations"]["storageclass.kubernetes.io/is-default-class"].scalar() ==
      "true") {
    fact.labels.push_back({".default", storage["metadata"]["creationTimestamp"].scalar()});
  }
  if (storage["volumeBindingMode"].text() == "WaitForFirstConsumer" &&
      storage["provisioner"].text() != "kubernetes.io/no-provisioner") {
    fact.labels.push_back({".follows-pod", "true"});
  }
  std::vector<Selector> any;
  for (const Field term : storage["allowedTopologies"].items()) {
    Selector& all = any.emplace_back();
    for (const Field one : term["matchLabelExpressions"].items()) {
      std::vector<std::string> values;
      for (const Field value : one["values"].items()) values.push_back(read_value(value));
      all.push_back(one_of(node_property(read_key(one["key"])), std::move(values)));
    }
    if (all.empty()) all.push_back(having(kUnmatchableLabel));
  }
  if (!any.empty()) fact.volumes = {{std::move(any)}};
  return fact;
}

void add_bound_volumes(const Facts::Fact& fact, std::vector<placement::BoundVolume>& to) {
  for (const placement::BoundVolume& volume : fact.volumes) {
    if (std::find(to.begin(), to.end(), volume) == to.end()) to.push_back(volume);
  }
}

}  // namespace

bool Facts::read_storage(Field object, std::string_view kind, const std::string& space) {
  const std::string name = object["metadata"]["name"].scalar();
  if (kind == "PersistentVolume") {
    add("PersistentVolume", name) = read_volume(object);
  } else if (kind == "PersistentVolumeClaim") {
    // Keep an existing claim, because a manifest does not undo the binding of a claim in the
    // cluster.
    facts_["PersistentVolumeClaim"].try_emplace(space + "/" + name, read_claim(object));
  } else if (kind == "StorageClass") {
    add("StorageClass", name) = read_storage_class(object);
  } else {
    return false;
  }
  const Field claim = object["spec"]["claimRef"];
  if (claim && !is_one_of(object["status"]["phase"].text(), {"Released", "Failed"})) {
    const std::string claim_space = claim["namespace"].scalar();
    add("PersistentVolume", name).name = claim_space + "/" + claim["name"].scalar();
  }
  return true;
}

// A binding can be recorded on either side: the claim names its volume, or the volume names its
// claim.
void Facts::bind_claims() {
  for (const auto& [name, volume] : all("PersistentVolume")) {
    if (volume.name.empty()) continue;
    Labels& labels = add("PersistentVolumeClaim", volume.name).labels;
    if (find_label(labels, ".volume") == nullptr) labels.push_back({".volume", name});
  }
  for (auto& [name, claim] : facts_["PersistentVolumeClaim"]) {
    const std::string* const bound = find_label(claim.labels, ".volume");
    const Fact* const volume = bound == nullptr ? nullptr : find("PersistentVolume", *bound);
    if (volume == nullptr) continue;
    claim.volumes = volume->volumes;
    claim.labels.insert(claim.labels.end(), volume->labels.begin(), volume->labels.end());
    claim.labels.push_back({".bound", "true"});
  }
}

void Facts::resolve_new_claim(const std::string* storage_class, PodShape& pod) const {
  const Fact* chosen = storage_class == nullptr ? nullptr : find("StorageClass", *storage_class);
  // If several storage classes are marked as the default, the newest is used.
  const std::string* newest = nullptr;
  for (const auto& [name, fact] : all("StorageClass")) {
    const std::string* const since = find_label(fact.labels, ".default");
    if (storage_class != nullptr || since == nullptr || (newest != nullptr && *since <= *newest))
      continue;
    newest = since;
    chosen = &fact;
  }
  if (chosen == nullptr) {
    pod.losses
        ["the storage classes of new volumes are unknown; add `storageclasses` to `kubectl get`"] =
        Errs::Optimistic;
    return;
  }
  add_bound_volumes(*chosen, pod.rules.volumes);
  pod.losses[find_label(chosen->labels, ".follows-pod") == nullptr
                 ? "the zones or nodes of the volumes that unbound claims will get are unknown"
                 : "the storage is assumed to have space for new volumes, and nodes are assumed to "
                   "be able to attach them"] = Errs::Optimistic;
}

void Facts::resolve_volumes(PodShape& pod) const {
  for (const std::string& name : pod.claims) {
    const Fact* const claim = find("PersistentVolumeClaim", name);
    if (claim != nullptr && find_label(claim->labels, ".bound") != nullptr) {
      add_bound_volumes(*claim, pod.rules.volumes);
    } else if (claim != nullptr && find_label(claim->labels, ".volume") == nullptr) {
      resolve_new_claim(find_label(claim->labels, ".class"), pod);
    } else {
      pod.losses["the zones of volumes are unknown; add their objects from `kubectl get pv,pvc`"] =
          Errs::Optimistic;
    }
  }
  for (const StorageClassName& name : pod.new_claims)
    resolve_new_claim(name ? &*name : nullptr, pod);
}

}  // namespace meseta::planning::kubernetes
