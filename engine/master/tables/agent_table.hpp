// AgentTable is the leading master's table of agents, connected or not.
//
//     (new) -> Admitting --Stored--> Registered <-> Disconnected
//                                        ^               |        silent, or timed out
//     (election) -> Awaited -------------+---------------+------> Condemned --Stored--> Unreachable
//                                        ^                                                  |
//                                        +---------Stored-- Readmitting <-------------------+
//
// Admitting, Readmitting and Condemned wait for a record to become durable. Until then the change
// is invisible to frameworks and operators. An agent that reregisters with a different AgentInfo is
// Readmitting, too.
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
  Registered,    // It has a session.
  Disconnected,  // It has no session, but is still pinged.
  Awaited,       // It is in the registry, but has not reregistered since the election.
  Readmitting,
  Condemned,
  Unreachable,
};

struct AgentRecord {
  AgentId id;
  Ref<AgentInfo> info;
  NodeId node;        // The agent's latest process. Invalid if unknown since the election.
  SessionId session;  // Invalid if it has none.
  std::uint32_t incarnation = 0;  // The value in the latest RegisterAgent from `node`.
  AgentState state = AgentState::Admitting;
  bool accounted = false;  // It is in the allocator. Only then it can have tasks and offers.
  bool watched = false;    // `node` is pinged.
  bool armed = false;      // Its timeout alarm is set.
  bool given_up = false;   // Its tasks were removed since its last registration.
  bool restarted = false;  // `node` is a new process that has not completed its registration.
  bool draining = false;   // The registry has it as draining, but not as drained.
  std::uint32_t lost = 0;  // Its number in LostAgents. 0 if it is not there.
  Body registration;       // The RegisterAgent to answer when its record is durable.
  Roster tasks;
  List offers;                        // Linked by OfferRecord::of_agent.
  List inverse_offers;                // Linked by InverseOfferRecord::of_agent.
  List executors;                     // Linked by ExecutorRecord::of_agent.
  List operations;                    // Linked by OperationRecord::of_agent.
  Unavailability unavailability;      // The planned downtime, if it is `accounted`.
  std::uint64_t described_bytes = 0;  // Of its tasks and executors.
  bool reached = false;               // It counts in LostAgents::reached.
  bool sparing = false;               // Its drain alarm is set.
  Time draining_since = {};           // Valid while it is `draining`.

  // Whether the state of its tasks is unknown but will be known soon, so none should be reported.
  [[nodiscard]] bool in_transition() const {
    return state == AgentState::Awaited || state == AgentState::Readmitting ||
           state == AgentState::Condemned;
  }
};

struct AgentTable : IdTable<AgentId, AgentRecord> {
  Lookup<NodeId, Slot> by_node;  // The agents with a valid `node`.
};

}  // namespace meseta
