// Rules describes where the tasks of one kind may run, apart from the resources that they need.
//
// A "place" is the set of all agents with the same value of a rule's property `per`, such as `zone`
// or `hostname`. Rules are tested only when a task is placed. A running task stays even if its
// rules are violated later. docs/reference/placement.md describes each rule.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/visit_since.hpp"
#include "placement/condition.hpp"

namespace meseta::placement {

// If a label of an agent class has this value, each agent of the class gets its own name as the
// label's value.
inline constexpr std::string_view kOwnName = "$name";
// A task that tolerates this taint can be placed on cordoned agents.
inline constexpr std::string_view kCordonTaint = "node.kubernetes.io/unschedulable";
// Plans never remove an agent that has this label. The label's value names the mark, such as a
// Kubernetes annotation, that asks to keep the agent.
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

// The effect of a taint. NoSchedule and NoExecute both keep new tasks off the agent, and differ
// only in which tolerations match them. PreferNoSchedule only lowers the agent's score.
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

// Allows a task on agents that have a matching taint. An empty `key`, an absent `value` or an
// absent `effect` matches any key, value or effect.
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

// The properties of an agent that placement rules use, in addition to the agent's name, attributes
// and domain.
struct AgentProperties {
  // The agent's labels. A label takes precedence over an attribute or another property with the
  // same name.
  std::vector<Label> labels;
  std::vector<Taint> taints;
  std::optional<std::uint32_t> tasks_max;
  bool cordoned = false;

  friend bool operator==(const AgentProperties&, const AgentProperties&) = default;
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
  // How many more of the selected tasks a place may have than the emptiest place. 0 means no limit.
  std::uint32_t skew_max = 1;
  // The maximum number of the selected tasks in one place. 0 means no limit.
  std::uint32_t tasks_max = 0;
  // If there are fewer places than this, `skew_max` is applied as if the emptiest place had no
  // tasks.
  std::uint32_t places_min = 1;
  // If `honors_constraints` is true, the rule ignores the agents that the task's `constraints` or
  // `any_of` exclude. If `honors_taints` is true, it ignores the agents with a taint that the task
  // does not tolerate.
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
  // The IP address on which the task listens. Empty means all addresses of the agent.
  std::string address;

  friend bool operator==(const HostPort&, const HostPort&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("number", self.number);
    v("protocol", self.protocol);
    v("address", self.address);
  }
};

// A volume that is accessible only from the agents that match at least one selector in `any_of`.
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
  // The score that each selected task in the same place adds. A negative weight means that the task
  // prefers to be away from the selected tasks.
  std::int64_t weight = 1;

  friend bool operator==(const PreferredNeighbours&, const PreferredNeighbours&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
    v("per", self.per);
    v("weight", self.weight);
  }
};

// The preferences from which kube-scheduler computes the scores of agents. They never forbid an
// agent, and only plans use them.
struct Preferences {
  std::vector<PreferredAgents> agents;
  std::vector<PreferredNeighbours> neighbours;
  std::vector<SpreadRule> spread;
  // If true, tasks with the same labels prefer different hosts and zones.
  bool default_spread = false;
  // The resources that the scores assume for containers without resource requests.
  std::string assumed;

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
  // If this list is not empty, the agent must also match at least one of these selectors.
  std::vector<Selector> any_of;
  std::vector<Toleration> tolerations;
  std::vector<BoundVolume> volumes;
  std::vector<HostPort> host_ports;
  // The task must share a place with another task for each of these rules. Only a task that matches
  // the selectors of all the rules counts.
  std::vector<Neighbours> affinity;
  std::vector<Neighbours> anti_affinity;
  std::vector<SpreadRule> spread;
  // If true, the task runs on every suitable agent, like a pod of a DaemonSet. It ends with its
  // agent, and each new agent gets such a task.
  bool every_agent = false;
  // If true and the cluster has preemption, the task can preempt tasks of lower priority.
  bool preempts = true;
  bool replaced = true;  // If false, nothing starts the task again after a drain has ended it.
  Preferences prefers = {};
  std::string why_not_replaced = {};
  // The `cpus`, `mem` and `disk` that the task needs if a plan moves it. If empty, the task needs
  // the resources that it has.
  std::string replacement = {};
  // The mark, such as `karpenter.sh/do-not-disrupt`, that keeps autoscalers from removing the
  // task's agent. Empty if there is none.
  std::string keeps_agent = {};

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

// A disruption budget. `unavailable_max` is how many more of the selected tasks a drain may end
// before their replacements run.
struct Budget {
  std::string name;
  Selector tasks;
  std::uint32_t unavailable_max = 0;

  friend bool operator==(const Budget&, const Budget&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("tasks", self.tasks);
    v("away_max", self.unavailable_max);
  }
};

}  // namespace meseta::placement
