// AgentInfo is the description of an agent. FrameworkInfo, Offer and StatusUpdate are here, too.
//
// Everything that the engine's decisions depend on is a typed field. The rest (command, container,
// labels, data) is in `payload`: bytes that the engine passes on and compares by their hash, but
// never interprets.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/constraints/offer_constraints.hpp"
#include "engine/event/fields.hpp"
#include "engine/event/maintenance.hpp"
#include "engine/event/status_details.hpp"
#include "engine/event/task_info.hpp"
#include "engine/event/task_state.hpp"
#include "engine/resources/attributes.hpp"
#include "engine/resources/capabilities.hpp"
#include "engine/resources/resources.hpp"
#include "engine/resources/smallest_offer.hpp"

namespace meseta {

struct AgentInfo {
  Text hostname;
  Resources resources;  // The agent's total resources.
  Attributes attributes;
  Text domain;  // The agent's location, as `region/zone/rack`. Empty if unknown.
  Text ip;      // The agent's IP address. Empty if unknown.
  Text port;    // The port of the agent's HTTP server. Empty if unknown.

  friend bool operator==(const AgentInfo&, const AgentInfo&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("hostname", self.hostname);
    v("resources", self.resources);
    v("attributes", self.attributes);
    v("domain", self.domain);
    v("ip", self.ip);
    visit_since(5, v, "port", self.port);
  }
};

struct FrameworkInfo {
  Text name;
  Text user;
  Text principal;
  // The framework's roles, without duplicates. A framework without roles gets no offers.
  std::vector<Text> roles;
  // How long the framework's tasks keep running after it has disconnected. With 0, they are killed
  // immediately.
  Duration failover_timeout;
  bool checkpoint = false;
  // If true, the framework gets the task states UNREACHABLE, DROPPED and GONE in the cases where
  // other frameworks get LOST.
  bool partition_aware = true;
  Capabilities capabilities;
  OfferConstraints constraints;  // Restricts the agents that the framework is offered.
  // The framework's minimum offer sizes, at most one entry for each role. They replace the
  // operator's setting.
  std::vector<SmallestOffer> smallest_offers;
  Text payload;
  // The id that the framework chose for itself, from which its FrameworkId is derived. Empty if a
  // master assigned the id.
  Text id;
  // The default priority of the framework's tasks. If absent, the default priority of each role
  // applies.
  std::optional<Priority> priority = {};
  // How long a drain waits before it kills the framework's tasks, so that the framework can move
  // them. Only a master sets this field.
  Duration drain_delay = {};

  friend bool operator==(const FrameworkInfo&, const FrameworkInfo&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("user", self.user);
    v("principal", self.principal);
    v("roles", self.roles);
    v("failover_timeout", self.failover_timeout);
    v("checkpoint", self.checkpoint);
    v("partition_aware", self.partition_aware);
    v("capabilities", self.capabilities);
    v("constraints", self.constraints);
    v("smallest_offers", self.smallest_offers);
    v("payload", self.payload);
    visit_since(8, v, "id", self.id);
    visit_since(11, v, "priority", self.priority);
    visit_since(12, v, "drain_delay", self.drain_delay);
  }
};

// Returns the framework's id as clients see it: the id that the framework chose itself, or else the
// id that a master assigned. `info` may be null.
[[nodiscard]] inline std::string known_as(FrameworkId id, const Ref<FrameworkInfo>& info) {
  return !info || info->id.empty() ? to_string(id) : info->id.str();
}

struct Offer {
  OfferId id;
  AgentId agent;
  Ref<AgentInfo> info;
  Text role;
  Resources resources;
  Unavailability unavailability;  // The agent's maintenance window, if one is scheduled.
  // For an offer on demand, the name of the shape whose copies the offer contains. Empty for an
  // ordinary offer.
  Text shape;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("id", self.id);
    v("agent", self.agent);
    v("info", self.info);
    v("role", self.role);
    v("resources", self.resources);
    v("unavailability", self.unavailability);
    visit_since(9, v, "shape", self.shape);
  }
};

struct StatusUpdate {
  FrameworkId framework;
  AgentId agent;  // The task's agent, or an invalid id if the agent is unknown.
  Text task;
  // Identifies the update in its acknowledgement. If the uuid is invalid, the update needs no
  // acknowledgement.
  Uuid uuid;
  Time timestamp;
  TaskState state = TaskState::Staging;
  // The task's newest state on the agent. `state` can be older, because updates are delivered in
  // order.
  TaskState latest_state = TaskState::Staging;
  StatusSource source = StatusSource::Master;
  StatusReason reason = StatusReason::None;
  Text message;
  // Further details, such as the results of checks. Null if the update has none.
  Ref<StatusDetails> details;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("agent", self.agent);
    v("task", self.task);
    v("uuid", self.uuid);
    v("timestamp", self.timestamp);
    v("state", self.state);
    v("latest_state", self.latest_state);
    v("source", self.source);
    v("reason", self.reason);
    v("message", self.message);
    visit_since(5, v, "details", self.details);
  }
};

}  // namespace meseta
