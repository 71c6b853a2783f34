// AgentInfo is the description of an agent. FrameworkInfo, Offer and StatusUpdate are here, too.
//
// Everything that decisions depend on is a typed field. The rest (command, container, labels, data)
// is `payload`: bytes that the engine passes on and compares by hash, but never reads.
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
  Resources resources;  // The total.
  Attributes attributes;
  Text domain;  // `region/zone/rack`, empty if unknown.
  Text ip;      // Empty if unknown.
  Text port;    // The port of its HTTP server. Empty if unknown.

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
  std::vector<Text> roles;    // Distinct. Empty: no offers.
  Duration failover_timeout;  // How long its tasks run on after a disconnect. 0: they end at once.
  bool checkpoint = false;
  bool partition_aware = true;  // Gets UNREACHABLE, DROPPED and GONE where others get LOST.
  Capabilities capabilities;
  OfferConstraints constraints;                // Limits offers to certain agents.
  std::vector<SmallestOffer> smallest_offers;  // Replace the operator's. At most one for each role.
  Text payload;
  Text id;  // The framework's own id, if no master assigned it. FrameworkId is made of it.
  std::optional<Priority> priority = {};  // Absent: that of each role.
  Duration drain_delay = {};  // A drain leaves its tasks so long to move. Only a master sets it.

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

// The text by which clients know the framework. `info` can be null.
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
  Text shape;  // The name of the shape of which it has copies. Empty: not made on demand.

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
  AgentId agent;  // Invalid if the agent is unknown.
  Text task;
  Uuid uuid;  // If invalid, no acknowledgement is needed.
  Time timestamp;
  TaskState state = TaskState::Staging;
  TaskState latest_state = TaskState::Staging;  // The newest on the agent. `state` may be older.
  StatusSource source = StatusSource::Master;
  StatusReason reason = StatusReason::None;
  Text message;
  Ref<StatusDetails> details;  // Null if the update has none.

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
