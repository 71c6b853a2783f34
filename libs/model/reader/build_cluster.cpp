// This file builds the agents of a scenario from its `cluster` section and its traces.
#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

#include "engine/resources/text_cursor.hpp"
#include "model/reader/build_rules.hpp"
#include "model/reader/builders.hpp"
#include "model/reader/resource_texts.hpp"
#include "model/scenario/forms.hpp"
#include "model/scenario/price.hpp"

namespace meseta {

namespace {

constexpr std::uint64_t kAgentsMax = 1'000'000;

AgentClass build_class(const scenario::AgentClass& from, const Building& building) {
  const std::int64_t gpus = gpus_milli(from.resources());
  if (gpus % 1000 != 0) {
    building.refuse(
        from, "resources",
        "an agent must have a whole number of GPU cards; expected an integer such as gpus:8");
  }
  if (from.has_devices() && gpus == 0) {
    building.refuse(from, "devices",
                    "the agents have no GPUs; expected gpus in resources, such as gpus:4");
  }
  const std::optional<std::int64_t> price = parse_price(from.price());
  if (!price && !from.price().empty()) {
    building.refuse(from, "price",
                    "price is " + quote_input(from.price()) +
                        "; expected a number with /h, /day, /month or /year, as in 0.384/h, and at "
                        "most 10000000/month. For a one-time price, use purchase_price");
  }
  const std::optional<std::int64_t> purchase_price = parse_purchase_price(from.purchase_price());
  if (!purchase_price && !from.purchase_price().empty()) {
    building.refuse(from, "purchase_price",
                    "purchase_price is " + quote_input(from.purchase_price()) +
                        "; expected a number without a unit or separators, as in 4200, and at most "
                        "10000000");
  }
  const auto named = std::min(from.names_size(), static_cast<int>(from.count()));
  return {.name = from.name(),
          .count = from.count(),
          .resources = from.resources(),
          .gpu_model = from.devices().model(),
          .attributes = from.attributes(),
          .domain = from.domain(),
          .agent_names = {from.names().begin(), from.names().begin() + named},
          .terms = build_agent_settings(from, building),
          .price = price,
          .count_max = from.has_count_max() ? std::optional(from.count_max()) : std::nullopt,
          .purchase_price = purchase_price};
}

// Returns true if `name` is the automatically numbered name of an agent in one of `classes`, such
// as `rack-0007`.
bool is_numbered_agent(const std::string& name,
                       const std::map<std::string_view, const AgentClass*>& classes) {
  const auto found = classes.find(std::string_view(name).substr(0, name.rfind('-')));
  if (found == classes.end()) return false;
  const AgentClass numbered{.name = found->second->name, .count = found->second->count};
  const auto index = find_agent(numbered, name);
  return index && *index >= found->second->agent_names.size();
}

// Checks that the agent names in the scenario file are unique and not empty, because tasks and
// faults refer to agents by name. `cluster` must begin with the classes of `from`, in the same
// order.
void check_agent_names(const scenario::Scenario& from, const std::vector<AgentClass>& cluster,
                       const Building& building) {
  std::map<std::string_view, const AgentClass*> classes;
  for (const AgentClass& agents : cluster) classes.emplace(agents.name, &agents);
  std::set<std::string_view> seen;
  for (int of = 0; of < from.cluster_size(); ++of) {
    int item = 0;
    for (const std::string& name : cluster[static_cast<std::size_t>(of)].agent_names) {
      if (name.empty() || !seen.insert(name).second || is_numbered_agent(name, classes)) {
        return building.findings.refuse(
            building.places.of_item(from.cluster(of), "names", item),
            name.empty()
                ? "an agent name is empty; expected a host name"
                : "two agents have the name " + quote_input(name) + "; expected unique names");
      }
      ++item;
    }
  }
}

std::string mem_text(std::int64_t mib) {
  return mib % 1024 == 0 ? std::to_string(mib / 1024) + "g" : std::to_string(mib) + "m";
}

// Formats a number of CPUs with either three decimals, as in `1.500`, or none. The text becomes
// part of a class name that faults refer to, so the format must not change.
std::string cpus_text(std::int64_t milli) {
  std::string text = std::to_string(milli / 1000);
  if (milli % 1000 == 0) return text;
  return text + "." + std::to_string(1000 + milli % 1000).substr(1);
}

// Returns an empty class for agents with the resources of `node`. The class is named after these
// resources, as in `G2-96c-384g-8gpu`, `cpu-32c-256g` or `cpu-1.500c-2g`.
AgentClass class_of_shape(const TraceNode& node) {
  const std::string cpus = cpus_text(node.cpus_milli);
  AgentClass agent_class;
  agent_class.name =
      (node.model.empty() ? "cpu" : node.model) + "-" + cpus + "c-" + mem_text(node.mem_mib);
  agent_class.resources = "cpus:" + cpus + ";mem:" + std::to_string(node.mem_mib);
  if (node.cards > 0) {
    agent_class.name += "-" + std::to_string(node.cards) + "gpu";
    agent_class.resources += ";gpus:" + std::to_string(node.cards);
  }
  agent_class.gpu_model = node.model;
  return agent_class;
}

// Groups the nodes of a trace into classes, one for each combination of GPU model and resources.
// The classes are sorted by that combination. Within a class, the nodes keep the order of the
// trace.
std::vector<AgentClass> classes_of_nodes(const std::vector<TraceNode>& nodes) {
  using Shape = std::tuple<std::string, std::uint32_t, std::int64_t, std::int64_t>;
  std::map<Shape, AgentClass> classes;
  for (const TraceNode& node : nodes) {
    const auto [found, added] =
        classes.try_emplace({node.model, node.cards, node.cpus_milli, node.mem_mib}, AgentClass{});
    if (added) found->second = class_of_shape(node);
    ++found->second.count;
    found->second.agent_names.push_back(node.name);
  }
  std::vector<AgentClass> list;
  list.reserve(classes.size());
  for (auto& [shape, agents] : classes) list.push_back(std::move(agents));
  return list;
}

}  // namespace

std::vector<AgentClass> build_cluster(const scenario::Scenario& from,
                                      const std::vector<LoadedTrace>& traces,
                                      const Building& building) {
  std::vector<AgentClass> cluster;
  std::set<std::string> names;
  std::uint64_t agents = 0;
  const auto add = [&](AgentClass new_class, const google::protobuf::Message& at) {
    agents += new_class.count;
    if (!names.insert(new_class.name).second) {
      building.refuse(at, "name",
                      "two agent classes have the name " + quote_input(new_class.name) +
                          "; expected unique names");
    }
    cluster.push_back(std::move(new_class));
  };
  for (const auto& agent_class : from.cluster()) {
    add(build_class(agent_class, building), agent_class);
  }
  for (const LoadedTrace& trace : traces) {
    for (AgentClass& trace_class : classes_of_nodes(trace.nodes))
      add(std::move(trace_class), *trace.source);
  }
  check_agent_names(from, cluster, building);
  if (agents == 0) {
    building.refuse(from, "cluster",
                    "the cluster has no agents; expected at least one, as in "
                    "{name: rack, count: 10, resources: \"cpus:16;mem:65536\"}");
  }
  if (agents > kAgentsMax) {
    building.refuse(
        from, "cluster",
        "the cluster has " + std::to_string(agents) + " agents; expected at most 1000000");
  }
  return cluster;
}

std::vector<FreePlaces> build_free_places(const scenario::Scenario& from,
                                          const Building& building) {
  std::vector<FreePlaces> free_places;
  for (const scenario::FreePlaces& places : from.free_places()) {
    if (!is_domain(places.domain())) {
      building.refuse(places, "domain",
                      "free_places has the key " + quote_input(places.domain()) +
                          "; expected a domain such as dc/rack-a");
    }
    free_places.push_back({places.domain(), places.count()});
  }
  return free_places;
}

}  // namespace meseta
