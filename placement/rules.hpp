// Rules is where tasks of one kind may run, beyond having their resources.
//
// A place is all agents with the same value of the property `per`, such as `zone` or `hostname`.
// Rules are tested when a task is placed. A running task stays even if they no longer hold.
// docs/planning/rules.md describes each.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "placement/condition.hpp"

namespace meseta::placement {

// As the value of an agent's label, it stands for the name of each agent of the class.
inline constexpr std::string_view kOwnName = "$name";
// A task that tolerates this taint can go to cordoned agents.
inline constexpr std::string_view kCordonTaint = "node.kubernetes.io/unschedulable";

struct Label {
  std::string name;
  std::string value;

  friend bool operator==(const Label&, const Label&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("value", self.value);
  }
};

// Both keep new tasks away. They differ in the tolerations that fit them.
enum class Effect : std::uint8_t { NoSchedule, NoExecute };

struct Taint {
  std::string key;
  std::string value;
  Effect effect = Effect::NoSchedule;

  friend bool operator==(const Taint&, const Taint&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("key", self.key);
    v("value", self.value);
    v("effect", self.effect);
  }
};

// A part that is empty or missing fits each taint.
struct Toleration {
  std::string key;
  std::optional<std::string> value;
  std::optional<Effect> effect;

  friend bool operator==(const Toleration&, const Toleration&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("key", self.key);
    v("value", self.value);
    v("effect", self.effect);
  }
};

// What the rules of tasks see of an agent, besides its name, attributes and domain.
struct AgentTerms {
  std::vector<Label> labels;  // They hide other properties of the same name.
  std::vector<Taint> taints;
  std::optional<std::uint32_t> tasks_max;
  bool cordoned = false;

  friend bool operator==(const AgentTerms&, const AgentTerms&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("labels", self.labels);
    v("taints", self.taints);
    v("tasks_max", self.tasks_max);
    v("cordoned", self.cordoned);
  }
};

struct Neighbours {
  Selector tasks;
  std::string per;

  friend bool operator==(const Neighbours&, const Neighbours&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("per", self.per);
  }
};

struct SpreadRule {
  Selector tasks;
  std::string per;
  std::uint32_t skew_max = 1;    // Above the emptiest place. 0: no limit.
  std::uint32_t tasks_max = 0;   // In one place. 0: no limit.
  std::uint32_t places_min = 1;  // With fewer places, the emptiest counts as having no task.
  // Whether agents do not count if `constraints` and `any_of`, or taints, keep the task from them.
  bool honors_constraints = true;
  bool honors_taints = false;

  friend bool operator==(const SpreadRule&, const SpreadRule&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("per", self.per);
    v("skew_max", self.skew_max);
    v("tasks_max", self.tasks_max);
    v("places_min", self.places_min);
    v("honors_constraints", self.honors_constraints);
    v("honors_taints", self.honors_taints);
  }
};

struct HostPort {
  std::uint32_t number = 0;
  std::string protocol = "tcp";
  std::string address;  // Empty: all.

  friend bool operator==(const HostPort&, const HostPort&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("number", self.number);
    v("protocol", self.protocol);
    v("address", self.address);
  }
};

// A volume that only some agents reach.
struct BoundVolume {
  std::vector<Selector> any_of;

  friend bool operator==(const BoundVolume&, const BoundVolume&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("any_of", self.any_of);
  }
};

struct Rules {
  std::string name;
  std::vector<Label> labels;
  Selector constraints;
  std::vector<Selector> any_of;  // Unless it is empty, one of these must select the agent too.
  std::vector<Toleration> tolerations;
  std::vector<BoundVolume> volumes;
  std::vector<HostPort> host_ports;
  std::vector<Neighbours> affinity;  // Only a task that all of these select is a neighbour.
  std::vector<Neighbours> anti_affinity;
  std::vector<SpreadRule> spread;
  bool every_agent = false;  // The task ends with its agent, and each new agent gets one.
  bool preempts = true;      // If the cluster has preemption.
  bool replaced = true;      // If not, nothing starts the task again when a drain ends it.

  friend bool operator==(const Rules&, const Rules&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("labels", self.labels);
    v("constraints", self.constraints);
    v("any_of", self.any_of);
    v("tolerations", self.tolerations);
    v("volumes", self.volumes);
    v("host_ports", self.host_ports);
    v("affinity", self.affinity);
    v("anti_affinity", self.anti_affinity);
    v("spread", self.spread);
    v("every_agent", self.every_agent);
    v("preempts", self.preempts);
    v("replaced", self.replaced);
  }
};

// How many more of the selected tasks a drain may end before their replacements run.
struct Budget {
  std::string name;
  Selector tasks;
  std::uint32_t away_max = 0;

  friend bool operator==(const Budget&, const Budget&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("tasks", self.tasks);
    v("away_max", self.away_max);
  }
};

}  // namespace meseta::placement
