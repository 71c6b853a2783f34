#include "planning/import/offered_types.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "engine/base/int128.hpp"
#include "placement/control_plane.hpp"
#include "planning/import/kubernetes_selectors.hpp"

namespace meseta::planning {

namespace {

// The maximum number of offered types for each architecture and capacity type.
constexpr std::size_t kOfferedTypesMax = 12;
constexpr const char* kNodeArchitecture = "kubernetes.io/arch";

struct OfferedType {
  PriceTable::Type type;
  std::int64_t price = 0;
};

std::string node_label(const SnapshotAgent& agent, const char* key, const char* otherwise = "") {
  const std::string* const value = kubernetes::find_label(agent.terms.labels, key);
  return value == nullptr ? otherwise : content_key(*value);
}

// Returns true if the lower-case name looks like an ARM instance type. Examples are `m7g.large`
// (AWS), `t2a-standard-4` (Google), `Standard_D4ps_v5` (Azure), `cax21` (Hetzner) and
// `VM.Standard.A1.Flex` (Oracle).
bool has_name_of_arm(const std::string& name) {
  for (const char* const family :
       {"a1.", "t2a-", "c4a-", "n4a-", "cax", "vm.standard.a", "bm.standard.a"}) {
    if (name.starts_with(family)) return true;
  }
  const std::size_t at = name.find_first_not_of("0123456789", name.find_first_of("0123456789"));
  if (at == std::string::npos) return false;
  return name.starts_with("standard_") ? name[at] == 'p'
                                       : name[at] == 'g' && name.find('.', at) != std::string::npos;
}

// Returns true if the agent is a general-purpose worker that can serve as a model for new nodes. A
// spot node qualifies even with a taint, because spot nodes often have one and new spot nodes get
// it too.
bool is_ordinary_worker(const SnapshotAgent& agent) {
  const auto repels = [](const placement::Taint& taint) {
    return taint.effect != placement::Effect::PreferNoSchedule;
  };
  const auto sets_apart = [](const placement::Label& label) {
    return label.name == placement::kKeptLabel || placement::marks_control_plane(label.name);
  };
  return agent.price && !agent.terms.cordoned && agent.total.gpus == 0 && agent.total.cpus > 0 &&
         agent.total.mem > 0 &&
         (is_spot(agent) || std::ranges::none_of(agent.terms.taints, repels)) &&
         std::ranges::none_of(agent.terms.labels, sets_apart);
}

// Returns the most common ordinary worker of each zone, among the spot nodes or the other nodes.
std::vector<const SnapshotAgent*> model_nodes(const std::vector<SnapshotAgent>& agents, bool spot) {
  std::map<std::string, std::size_t> counts;
  std::map<std::string, std::pair<std::size_t, const SnapshotAgent*>> commonest;
  for (const SnapshotAgent& agent : agents) {
    if (is_spot(agent) != spot || !is_ordinary_worker(agent)) continue;
    std::string kind = agent.instance_type;
    for (const placement::Label& label : agent.terms.labels)
      kind += " " + label.name + "=" + label.value;
    auto& best = commonest[node_label(agent, "topology.kubernetes.io/zone")];
    if (const std::size_t count = ++counts[kind]; count > best.first) best = {count, &agent};
  }
  std::vector<const SnapshotAgent*> models;
  models.reserve(commonest.size());
  for (const auto& [zone, best] : commonest) models.push_back(best.second);
  return models;
}

void drop_dominated(std::vector<OfferedType>& offers, ClusterSnapshot& snapshot) {
  std::ranges::stable_sort(offers, {}, [](const OfferedType& one) {
    return std::tuple(one.price, -one.type.cpus, -one.type.mem, -one.type.pods);
  });
  std::vector<OfferedType> kept;
  for (const OfferedType& offer : offers) {
    const auto beats = [&](const OfferedType& other) {
      return other.type.cpus >= offer.type.cpus && other.type.mem >= offer.type.mem &&
             other.type.pods >= offer.type.pods;
    };
    if (std::ranges::none_of(kept, beats)) {
      kept.push_back(offer);
    } else {
      snapshot.add_remark(
          "left out types in the price list that are no larger and no cheaper than another",
          offer.type.name);
    }
  }
  offers = std::move(kept);
}

// Keeps at most kOfferedTypesMax offers. It repeatedly picks the offer that is cheapest for a
// workload, and cycles through three workloads: with the memory per CPU of `model`, with twice that
// memory, and with half of it.
void keep_best_value(std::vector<OfferedType>& offers, const SnapshotAmounts& model,
                     ClusterSnapshot& snapshot) {
  std::vector<OfferedType> kept;
  while (!offers.empty() && kept.size() < kOfferedTypesMax) {
    const Int128 memory = (Int128{model.mem} << ((kept.size() + 1) % 3)) / 2 + 1;
    const auto best = std::ranges::min_element(offers, {}, [&](const OfferedType& one) {
      const Int128 usable =
          std::min<Int128>(one.type.cpus, Int128{one.type.mem} * model.cpus / memory + 1);
      return std::pair(one.price / usable, std::abs(one.type.cpus - model.cpus));
    });
    kept.push_back(*best);
    offers.erase(best);
  }
  for (const OfferedType& offer : offers)
    snapshot.add_remark("left out types in the price list after the " +
                            std::to_string(kOfferedTypesMax) +
                            " with the best price for their size",
                        offer.type.name);
  offers = std::move(kept);
}

bool describes_hardware(const std::string& key) {
  return key.find("/instance-") != std::string::npos ||
         key.starts_with("feature.node.kubernetes.io/") ||
         key.starts_with("karpenter.azure.com/sku-") || key == "cloud.google.com/machine-family" ||
         key.ends_with("kubernetes.io/arch");
}

class TypeOfferer {
 public:
  TypeOfferer(ClusterSnapshot& snapshot, const PriceTable& prices)
      : snapshot_(snapshot), prices_(prices) {
    std::set<std::string> names;
    for (const SnapshotAgent& agent : snapshot.agents) {
      names.insert(content_key(agent.instance_type));
      present_.emplace(content_key(agent.instance_type), is_spot(agent));
      present_.emplace(content_key(agent.name), is_spot(agent));
      architectures_.insert(node_label(agent, kNodeArchitecture, "amd64"));
    }
    types_ = prices.types(names);
  }

  void add(bool spot, std::vector<SnapshotAgent>& to) {
    const auto models = snapshot_.system == SourceSystem::Kubernetes
                            ? model_nodes(snapshot_.agents, spot)
                            : std::vector<const SnapshotAgent*>();
    for (auto& [architecture, offers] : candidates(spot, !models.empty())) {
      drop_dominated(offers, snapshot_);
      keep_best_value(offers, models.front()->total, snapshot_);
      for (const OfferedType& offer : offers) {
        snapshot_.add_remark(
            "types in the price list became classes without nodes, whose allocatable resources are "
            "estimated",
            offer.type.name);
        if (offer.type.architecture.empty()) {
          snapshot_.add_remark(
              "the price list gives no architecture, so based on their names, types are assumed to "
              "be " +
                  architecture,
              offer.type.name);
        }
        for (const SnapshotAgent* const model : models) {
          SnapshotAgent& node = to.emplace_back(node_like(*model, offer, architecture));
          // This prefix sorts the offers last, because anonymous names are assigned in sorted
          // order.
          node.id = node.name = "zz-offer-" + std::to_string(to.size());
        }
      }
    }
  }

 private:
  // Returns the types in the price list that can be offered, grouped by architecture.
  std::map<std::string, std::vector<OfferedType>> candidates(bool spot, bool has_model) {
    std::map<std::string, std::vector<OfferedType>> found;
    for (const auto& [key, type] : types_) {
      const auto price = prices_.find({key}, spot);
      if (present_.contains({key, spot}) || (price ? (*price)->spot != spot : spot)) continue;
      std::string why;
      if (!price || (*price)->monthly == 0 || type.cpus == 0 || type.mem == 0) {
        why = "that lack a single readable price and size";
      } else if (!is_currency((*price)->currency)) {
        why = "in another currency";
      } else if (type.has_gpus) {
        why = "with GPUs";
      } else if (!has_model) {
        why = spot ? "with spot prices, as there is no spot node with a price to model them on"
                   : "as there is no ordinary Kubernetes node with a price to model them on";
      } else {
        const char* const guess = has_name_of_arm(key) ? "arm64" : "amd64";
        found[type.architecture.empty() ? guess : type.architecture].push_back(
            {type, (*price)->monthly});
        continue;
      }
      snapshot_.add_remark("left out types in the price list " + why, type.name);
    }
    return found;
  }

  [[nodiscard]] bool is_currency(const std::string& code) const {
    return code.empty() || code == snapshot_.currency ||
           (code == "$" && snapshot_.currency.ends_with('D'));
  }

  [[nodiscard]] SnapshotAgent node_like(const SnapshotAgent& model, const OfferedType& offer,
                                        const std::string& architecture) const {
    SnapshotAmounts whole = model.capacity;
    if (const auto listed = types_.find(content_key(model.instance_type)); listed != types_.end())
      whole = {std::max(whole.cpus, listed->second.cpus), std::max(whole.mem, listed->second.mem)};
    if (whole.mem <= model.total.mem)
      snapshot_.add_remark(
          "types in the price list reserve no memory for the system, as the node they are modeled "
          "on reserves none",
          model.name);
    const auto allocatable = [&](std::int64_t size, std::int64_t SnapshotAmounts::*part) {
      return static_cast<std::int64_t>(Int128{size} * (model.total.*part) /
                                       std::max(whole.*part, model.total.*part));
    };
    SnapshotAgent node = model;
    node.offered = true;
    node.total = {allocatable(offer.type.cpus, &SnapshotAmounts::cpus),
                  allocatable(offer.type.mem, &SnapshotAmounts::mem) / 1000 * 1000,
                  model.total.disk};
    node.instance_type = offer.type.name;
    node.price = offer.price;
    if (offer.type.pods > 0) node.terms.tasks_max = static_cast<std::uint32_t>(offer.type.pods);
    std::erase_if(node.attributes, [](const auto& one) { return describes_hardware(one.first); });
    std::erase_if(node.terms.labels, [](const auto& one) { return describes_hardware(one.name); });
    node.terms.labels.push_back({kNodeArchitecture, architecture});
    node.terms.labels.push_back({"node.kubernetes.io/instance-type", offer.type.name});
    if (!architectures_.contains(architecture))
      node.terms.taints.push_back({kNodeArchitecture, architecture});
    return node;
  }

  ClusterSnapshot& snapshot_;
  const PriceTable& prices_;
  std::map<std::string, PriceTable::Type> types_;
  // The instance types and node names that the cluster has, each paired with whether it is spot.
  std::set<std::pair<std::string, bool>> present_;
  std::set<std::string> architectures_;
};

}  // namespace

bool is_spot(const SnapshotAgent& agent) {
  for (const char* const key :
       {"karpenter.sh/capacity-type", "eks.amazonaws.com/capacityType",
        "kubernetes.azure.com/scalesetpriority", "node.kubernetes.io/lifecycle"}) {
    if (node_label(agent, key) == "spot") return true;
  }
  return node_label(agent, "cloud.google.com/gke-spot") == "true" ||
         node_label(agent, "cloud.google.com/gke-preemptible") == "true";
}

void add_offered_types(ClusterSnapshot& snapshot, const PriceTable& prices) {
  TypeOfferer offerer(snapshot, prices);
  std::vector<SnapshotAgent> offers;
  for (const bool spot : {false, true}) offerer.add(spot, offers);
  snapshot.agents.insert(snapshot.agents.end(), offers.begin(), offers.end());
}

}  // namespace meseta::planning
