// State is all data of an agent. Turn is the input and output of the handling of one event.
//
// The concerns of an agent (registration.hpp, launch.hpp, tasks.hpp, ...) are functions on these
// two. The invariants of the tables together are:
//   1. `inventory` holds as allocated what is needed by the tasks with `holds` and by `executors`.
//   2. An executor is in `executors` as long as one of its tasks has `holds`. A custom executor,
//      which is also in `custom_executors`, stays in both as long as its process runs, even if it
//      has no tasks.
//   3. A task with a stream has an update that the master has not acknowledged.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "engine/agent/custom_executors.hpp"
#include "engine/agent/hosted_executors.hpp"
#include "engine/agent/hosted_tasks.hpp"
#include "engine/agent/inventory.hpp"
#include "engine/agent/journal.hpp"
#include "engine/agent/options.hpp"
#include "engine/agent/outcomes.hpp"
#include "engine/agent/owners.hpp"
#include "engine/agent/status_updates.hpp"
#include "engine/agent/supervisor.hpp"
#include "engine/base/recent.hpp"
#include "engine/event/event.hpp"
#include "engine/event/leader_link.hpp"
#include "engine/event/outbox.hpp"

namespace meseta::agent {

using Slot = HostedTasks::Slot;
inline constexpr Slot kNoSlot = HostedTasks::kNone;
using Phase = HostedTask::Phase;

// What an agent's alarms are for.
enum class AlarmKind : std::uint32_t {
  Link,      // Owner 0: the next attempt to reach the master.
  Retry,     // Owner 0: the next status update to send again.
  Executor,  // Owner: number of a custom executor that must have registered, or ended.
  Deadline,  // Owner: slot of a task that has run for as long as it may.
  Status,    // Owner: slot of a task whose next status check is due.
  Health,    // Owner: slot of a task whose next health check is due.
  Victim,    // Owner: slot of a preempted task that its custom executor must have ended.
};

// Where the agent stands with the leading master.
enum class Standing : std::uint8_t {
  Unregistered,
  Storing,  // The master has answered, but the agent's id is not durable yet.
  Registered,
};

// The event to handle, the time on the agent's clock, and the outbox for its actions.
struct Turn {
  const Event& event;
  Time now;
  Outbox& out;

  void arm(AlarmKind kind, std::uint64_t owner, Time at) const {
    out.arm(static_cast<std::uint32_t>(kind), owner, at);
  }
  void disarm(AlarmKind kind, std::uint64_t owner) const {
    out.disarm(static_cast<std::uint32_t>(kind), owner);
  }
};

struct Victims;
struct VolumeWork;

struct State {
  explicit State(AgentOptions chosen);

  AgentOptions options;
  LeaderLink link;
  Standing standing = Standing::Unregistered;
  AgentId id;                       // Invalid before the first registration.
  ClusterId cluster;                // The cluster that gave it the id. Unknown in simulations.
  std::uint32_t incarnation = 0;    // How many ids this process was told to give up.
  bool id_durable = false;          // The id is in the store.
  bool id_storing = false;          // The id is on its way to the store.
  std::vector<Event> held;          // Messages of the master that came while Storing.
  bool shutting_down = false;       // The agent registers again when all its tasks have ended.
  std::optional<DrainTerms> drain;  // Set while the agent is draining.
  Journal journal;
  Inventory inventory;
  Resources to_lend;         // As the backend has last said.
  bool lent_unsent = false;  // What it lends has changed while it was not registered.
  HostedExecutors executors;
  CustomExecutors custom_executors;
  Outcomes outcomes;
  bool resources_storing = false;  // The newest total and outcomes are on their way to the store.
  HostedTasks tasks;
  Owners owners;
  Supervisor supervisor;
  Recent<CompletedTask> completed;
  std::array<std::uint64_t, kTaskStates> ends{};  // How many tasks have completed in each state.
  StatusUpdates updates;
  Time retry_armed = kTimeMax;          // When the Retry alarm goes off.
  std::shared_ptr<VolumeWork> volumes;  // Null without AgentOptions::keeps_volumes.
  std::shared_ptr<Victims> victims;     // Null before the first preemption.
  // The executors when the session opened, until it is registered. The master uses only one
  // registration of a session, so all list the same, and later ends follow as messages.
  std::vector<RegisterAgent::Hosted> executors_to_report;
};

}  // namespace meseta::agent
