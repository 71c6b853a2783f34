#include "planning/import/kubernetes_pod.hpp"

#include <algorithm>
#include <utility>

namespace meseta::planning::kubernetes {

namespace {

constexpr const char* kPreferred = "preferredDuringSchedulingIgnoredDuringExecution";

bool is_inline_disk(std::string_view source) {
  return is_one_of(source, {"awsElasticBlockStore", "azureDisk", "cinder", "gcePersistentDisk",
                            "iscsi", "rbd", "vsphereVolume"});
}

// Returns the term's label selector, plus the conditions for `matchLabelKeys` and
// `mismatchLabelKeys`. The API server may have added these conditions already, so duplicates are
// skipped.
Selector read_term_selector(Field term, const Labels& own) {
  Selector all = read_label_selector(term["labelSelector"]);
  for (const bool differs : {false, true}) {
    for (const Field key : term[differs ? "mismatchLabelKeys" : "matchLabelKeys"].items()) {
      const std::string* const value = find_label(own, key.text());
      if (value == nullptr) continue;
      Condition more{read_key(key), Condition::Kind::Equals, differs, *value};
      if (std::find(all.begin(), all.end(), more) == all.end()) all.push_back(std::move(more));
    }
  }
  return all;
}

std::int64_t read_weight(Field preferred) {
  return preferred["weight"].integer(1, 100).value_or(1);
}

void read_pod_term(Field term, PodTerm parsed, PodShape& pod) {
  if (term["namespaceSelector"] || !term["namespaces"].items().empty()) pod.names_namespaces = true;
  if ((parsed.is_anti_affinity || parsed.weight != 0) && !term["labelSelector"]) return;
  parsed.neighbours = {read_term_selector(term, pod.rules.labels),
                       node_property(read_key(term["topologyKey"]))};
  for (const Field space : term["namespaces"].items())
    parsed.namespaces.push_back(read_value(space));
  if (term["namespaceSelector"])
    parsed.namespace_selector = read_label_selector(term["namespaceSelector"]);
  if (parsed.namespaces.empty() && !parsed.namespace_selector) parsed.namespaces = {pod.space};
  pod.terms.push_back(std::move(parsed));
}

void read_affinity(Field affinity, PodShape& pod) {
  pod.rules.any_of = read_node_terms(affinity["nodeAffinity"][kRequired]);
  for (const Field one : affinity["nodeAffinity"][kPreferred].items()) {
    Selector all = read_node_term(one["preference"]);
    if (!all.empty()) pod.rules.prefers.agents.push_back({std::move(all), read_weight(one)});
  }
  for (const bool apart : {false, true}) {
    const Field terms = affinity[apart ? "podAntiAffinity" : "podAffinity"];
    for (const Field term : terms[kRequired].items())
      read_pod_term(term, {.is_anti_affinity = apart}, pod);
    for (const Field one : terms[kPreferred].items())
      read_pod_term(one["podAffinityTerm"], {.is_anti_affinity = apart, .weight = read_weight(one)},
                    pod);
  }
}

void read_spread(Field rule, PodShape& pod) {
  const bool required =
      rule["whenUnsatisfiable"].choice({"DoNotSchedule", "ScheduleAnyway"}) == "DoNotSchedule";
  const std::int64_t places = required ? rule["minDomains"].integer(1).value_or(1) : 1;
  auto& rules = required ? pod.rules.spread : pod.rules.prefers.spread;
  Selector tasks = read_term_selector(rule, pod.rules.labels);
  // In a spread constraint, an empty selector matches no pod. The rule is kept anyway, because the
  // node must still have the topology key.
  tasks.push_back(tasks.empty() ? having(kUnmatchableLabel) : one_of(kNamespace, {pod.space}));
  rules.push_back(
      {.tasks = std::move(tasks),
       .per = node_property(read_key(rule["topologyKey"])),
       .skew_max = static_cast<std::uint32_t>(rule["maxSkew"].integer(1).value_or(1)),
       .places_min = static_cast<std::uint32_t>(places),
       .honors_constraints = rule["nodeAffinityPolicy"].choice({"Honor", "Ignore"}) == "Honor",
       .honors_taints = rule["nodeTaintsPolicy"].choice({"Ignore", "Honor"}) == "Honor"});
}

void read_host_ports(Field container, bool host_network, std::vector<placement::HostPort>& to) {
  for (const Field port : container["ports"].items()) {
    std::int64_t number = port["hostPort"].integer(0, UINT16_MAX).value_or(0);
    if (number == 0 && host_network)
      number = port["containerPort"].integer(0, UINT16_MAX).value_or(0);
    if (number == 0) continue;
    const std::string address(port["hostIP"].text());
    placement::HostPort host_port{
        static_cast<std::uint32_t>(number),
        content_key(std::string(port["protocol"].choice({"TCP", "UDP", "SCTP"}))),
        address == "0.0.0.0" ? "" : address};
    if (std::find(to.begin(), to.end(), host_port) == to.end()) to.push_back(std::move(host_port));
  }
}

void read_pod_volume(Field volume, PodShape& pod) {
  for (const Field source : volume.members()) {
    if (!source) continue;
    if (source.key() == "persistentVolumeClaim") {
      std::string claim = pod.space + "/" + source["claimName"].scalar();
      std::erase(pod.claims, claim);
      pod.claims.push_back(std::move(claim));
    } else if (source.key() == "ephemeral") {
      pod.new_claims.push_back(storage_class_of(source["volumeClaimTemplate"]));
    } else if (is_inline_disk(source.key())) {
      pod.losses["the zones and conflicts of disks that pods name without a claim are unknown"] =
          Errs::Optimistic;
    }
  }
}

void read_pod_losses(Field spec, PodShape& pod) {
  if (spec["schedulerName"].text("default-scheduler") != "default-scheduler") {
    pod.losses["pods of other schedulers are placed by the rules of kube-scheduler"] = Errs::Either;
  }
  if (!spec["resourceClaims"].items().empty()) {
    pod.losses["left out pods' resource claims for devices"] = Errs::Optimistic;
  }
  if (!spec["schedulingGates"].items().empty()) {
    pod.losses["left out scheduling gates, whose controllers can hold pods back or add rules"] =
        Errs::Either;
  }
  for (const Field toleration : spec["tolerations"].items()) {
    if (!is_one_of(toleration["operator"].text(), {"Gt", "Lt"})) continue;
    pod.losses["left out tolerations that compare numbers"] = Errs::Pessimistic;
  }
}

bool has_default_spread(Field pod, std::string_view owner_kind) {
  return pod["spec"]["topologySpreadConstraints"].items().empty() &&
         is_one_of(owner_kind, {"ReplicaSet", "StatefulSet", "ReplicationController", "Deployment",
                                "Rollout", "DeploymentConfig"});
}

class Fingerprint {
 public:
  Fingerprint(std::string& to, bool with_node_fields)
      : to_(to), with_node_fields_(with_node_fields) {}

  void add(Field field) {
    if (!field) return;
    add_text(field.key());
    add_value(field.json());
  }

  // Adds each map in `list` to the fingerprint, but only the members whose keys `wanted` accepts.
  template <class Wanted>
  void add_parts(Field list, Wanted wanted) {
    simdjson::dom::array items;
    if (!list || list.json().get(items) != simdjson::SUCCESS) return add(list);
    add_text(list.key());
    for (const Json item : items) add_members(item, wanted);
  }

 private:
  void add_text(std::string_view text) { to_.append(text).push_back('\0'); }

  template <class Wanted>
  void add_members(Json value, Wanted wanted) {
    simdjson::dom::object map;
    if (value.get(map) != simdjson::SUCCESS) return add_text(value_text(value));
    to_ += '\1';
    for (const auto member : map) {
      if (!wanted(member.key)) continue;
      add_text(member.key);
      add_value(member.value);
    }
    to_ += '\2';
  }

  void add_value(Json value) {
    if (std::string_view text; value.get(text) == simdjson::SUCCESS) return add_text(text);
    if (std::int64_t number = 0; value.get(number) == simdjson::SUCCESS)
      return add_text(std::to_string(number));
    simdjson::dom::array items;
    if (value.get(items) != simdjson::SUCCESS) {
      return add_members(
          value, [&](std::string_view key) { return with_node_fields_ || key != "matchFields"; });
    }
    to_ += '\3';
    for (const Json item : items) add_value(item);
    to_ += '\4';
  }

  std::string& to_;
  bool with_node_fields_;
};

}  // namespace

PodShape read_pod(Field pod, std::string_view owner_kind, const std::string& space,
                  const Labels& labels) {
  const Field spec = pod["spec"];
  PodShape shape{.space = space,
                 .priority_class = spec["priorityClassName"].scalar(),
                 .priority = spec["priority"].integer(INT32_MIN),
                 .resources = PodResources::read(spec),
                 .security_faults = read_security_faults(pod),
                 .runtime_class = spec["runtimeClassName"].scalar(),
                 .has_deadline = static_cast<bool>(spec["activeDeadlineSeconds"])};
  shape.requests = shape.resources.resized(pod["status"]).scheduled();
  placement::Rules& rules = shape.rules;
  rules.labels = read_labels(pod["metadata"]["labels"]);
  rules.labels.insert(rules.labels.begin(), {kNamespace, space});
  for (const placement::Label& label : labels) {
    if (find_label(rules.labels, label.name) == nullptr) rules.labels.push_back(label);
  }
  rules.constraints = read_node_labels(spec["nodeSelector"]);
  rules.tolerations = read_tolerations(spec["tolerations"]);
  rules.preempts = spec["preemptionPolicy"].choice({"PreemptLowerPriority", "Never"}) != "Never";
  rules.prefers.assumed = scenario_text(shape.resources.assumed());
  rules.prefers.default_spread = has_default_spread(pod, owner_kind);
  read_affinity(spec["affinity"], shape);
  for (const Field rule : spec["topologySpreadConstraints"].items()) read_spread(rule, shape);
  const bool host_network = spec["hostNetwork"].is_true();
  for (const Field container : spec["initContainers"].items()) {
    if (container["restartPolicy"].text() == "Always")
      read_host_ports(container, host_network, rules.host_ports);
  }
  for (const Field container : spec["containers"].items())
    read_host_ports(container, host_network, rules.host_ports);
  for (const Field volume : spec["volumes"].items()) read_pod_volume(volume, shape);
  read_pod_losses(spec, shape);
  return shape;
}

PodShape read_template(Field pod, std::string_view owner_kind, const std::string& space,
                       const Labels& labels) {
  PodShape shape = read_pod(pod, owner_kind, space, labels);
  shape.node = read_value(pod["spec"]["nodeName"]);
  return shape;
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

StorageClassName storage_class_of(Field claim) {
  const Field old = claim["metadata"]["annotations"]["volume.beta.kubernetes.io/storage-class"];
  const Field name = old ? old : claim["spec"]["storageClassName"];
  return name ? StorageClassName(name.scalar()) : std::nullopt;
}

void append_fingerprint(std::string& to, Field pod, bool with_node_fields) {
  const auto of_container = [](std::string_view key) {
    return is_one_of(key, {"name", "resources", "allocatedResources", "ports", "restartPolicy",
                           "securityContext"});
  };
  Fingerprint print(to, with_node_fields);
  print.add(pod["metadata"]["labels"]);
  for (const Field part : pod["spec"].members()) {
    if (is_one_of(part.key(), {"containers", "initContainers"})) {
      print.add_parts(part, of_container);
    } else if (part.key() == "volumes") {
      print.add_parts(part, [](std::string_view key) {
        return key == "persistentVolumeClaim" || key == "ephemeral" || !is_harmless_volume(key);
      });
    } else if (!is_one_of(part.key(), {"nodeName", "hostname", "dnsPolicy", "restartPolicy"})) {
      print.add(part);
    }
  }
  const Field status = pod["status"];
  print.add_parts(status["containerStatuses"], of_container);
  print.add_parts(status["initContainerStatuses"], of_container);
  print.add_parts(status["conditions"], [](std::string_view key) { return key == "reason"; });
  print.add(status["resize"]);
}

}  // namespace meseta::planning::kubernetes
