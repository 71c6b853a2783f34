// Rules is where tasks of one kind may run, beyond having their resources.
//
// A place is all agents with the same value of the property `per`, such as `zone` or `hostname`.
// Rules are tested when a task is placed. A running task stays even if they no longer hold.
// docs/reference/placement.md describes each.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/visit_since.hpp"
#include "placement/condition.hpp"

namespace meseta::placement {

// As the value of an agent's label, it stands for the name of each agent of the class.
inline constexpr std::string_view kOwnName = "$name";
// A task that tolerates this taint can go to cordoned agents.
inline constexpr std::string_view kCordonTaint = "node.kubernetes.io/unschedulable";
// An agent with this label stays in each plan. The value says which mark asks for that.
inline constexpr std::string_view kKeptLabel = ".kept";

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

// The first two keep new tasks away, and differ in the tolerations that fit them. The last only
// lowers the score of an agent.
enum class Effect : std::uint8_t { NoSchedule, NoExecute, PreferNoSchedule };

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

struct PreferredAgents {
  Selector all;
  std::int64_t weight = 1;

  friend bool operator==(const PreferredAgents&, const PreferredAgents&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("all", self.all);
    v("weight", self.weight);
  }
};

struct PreferredNeighbours {
  Selector tasks;
  std::string per;
  std::int64_t weight = 1;  // For each such task in the place. Negative: it prefers to be apart.

  friend bool operator==(const PreferredNeighbours&, const PreferredNeighbours&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("per", self.per);
    v("weight", self.weight);
  }
};

// What the scores of kube-scheduler look at. It forbids no agent, and only plans use it.
struct Preferences {
  std::vector<PreferredAgents> agents;
  std::vector<PreferredNeighbours> neighbours;
  std::vector<SpreadRule> spread;
  bool default_spread = false;  // Over hosts and zones, among the tasks with the same labels.
  std::string assumed;          // Resources that count for containers without requests.

  friend bool operator==(const Preferences&, const Preferences&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agents", self.agents);
    v("neighbours", self.neighbours);
    v("spread", self.spread);
    v("default_spread", self.default_spread);
    v("assumed", self.assumed);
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
  Preferences prefers = {};
  std::string why_not_replaced = {};
  std::string replacement = {};  // Its `cpus`, `mem` and `disk`. Empty: those of the task.
  std::string keeps_agent = {};  // The mark for which autoscalers do not remove the task's agent.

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
    visit_since(19, v, "prefers", self.prefers);
    visit_since(19, v, "why_not_replaced", self.why_not_replaced);
    visit_since(19, v, "replacement", self.replacement);
    visit_since(19, v, "keeps_agent", self.keeps_agent);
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
