// AgentTable is the leading master's table of agents, connected or not.
//
//     (new) -> Admitting --Stored--> Registered <-> Disconnected
//                                        ^               |        silent, or timed out
//     (election) -> Awaited -------------+---------------+------> Condemned --Stored--> Unreachable
//                                        ^                                                  |
//                                        +---------Stored-- Readmitting <-------------------+
//
// In the states Admitting, Readmitting and Condemned, the master waits for a registry record to
// become durable. Until then the change is invisible to frameworks and operators. An agent that
// reregisters with a different AgentInfo also goes through Readmitting.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/roster.hpp"
#include "engine/event/body.hpp"
#include "engine/event/info.hpp"
#include "engine/master/tables/id_table.hpp"
#include "engine/master/tables/list.hpp"

namespace meseta {

enum class AgentState : std::uint8_t {
  Admitting,
  Registered,    // The agent is registered and has a session.
  Disconnected,  // The agent has no session, but is still being pinged.
  Awaited,       // The agent is in the registry, but has not reregistered since the election.
  Readmitting,
  Condemned,
  Unreachable,
};

struct AgentRecord {
  AgentId id;
  Ref<AgentInfo> info;
  // The agent's most recent process. It is invalid if the agent has not contacted this leader.
  NodeId node;
  SessionId session;  // The agent's session, which is invalid while the agent is not connected.
  // The incarnation number in the latest RegisterAgent message from `node`.
  std::uint32_t incarnation = 0;
  AgentState state = AgentState::Admitting;
  // True if the agent is in the allocator. Only then can it have tasks and offers.
  bool accounted = false;
  bool watched = false;  // True if `node` is being pinged.
  bool armed = false;    // True if the alarm for the agent's reregistration timeout is set.
  // True if the agent was marked unreachable, and its tasks were removed, since it last registered.
  bool given_up = false;
  // True if `node` is a new agent process that has not completed its registration yet.
  bool restarted = false;
  // True if the registry lists the agent as draining, and the drain has not finished.
  bool draining = false;
  std::uint32_t lost = 0;  // The agent's key in LostAgents::queue, or 0 if it is not in that queue.
  // The RegisterAgent message that is answered once the agent's record is durable.
  Body registration;
  Roster tasks;
  List offers;          // The agent's offers, linked by OfferRecord::of_agent.
  List inverse_offers;  // The agent's inverse offers, linked by InverseOfferRecord::of_agent.
  List executors;       // The agent's executors, linked by ExecutorRecord::of_agent.
  List operations;      // The agent's operations, linked by OperationRecord::of_agent.
  // The agent's planned downtime. It is set only while `accounted` is true.
  Unavailability unavailability;
  // The total size of the payloads of the agent's tasks and executors.
  std::uint64_t payload_bytes = 0;
  bool counted_reachable = false;  // True if the agent is counted in LostAgents::reachable_count.
  bool drain_delay_armed =
      false;  // True if the alarm for the end of a drain delay is set for this agent.
  // The time at which the drain began. It is valid only while `draining` is true.
  Time draining_since = {};

  // Returns true if the state of the agent's tasks is unknown but will be known soon. The master
  // should not report a state for these tasks in the meantime.
  [[nodiscard]] bool in_transition() const {
    return state == AgentState::Awaited || state == AgentState::Readmitting ||
           state == AgentState::Condemned;
  }
};

struct AgentTable : IdTable<AgentId, AgentRecord> {
  // Maps the process (`node`) of each agent that has one to the agent's slot.
  Lookup<NodeId, Slot> by_node;
};

}  // namespace meseta
