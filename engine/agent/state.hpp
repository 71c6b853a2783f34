// State holds all data of an agent. Turn holds the input and the output for handling one event.
//
// The agent's logic (registration.hpp, launch.hpp, tasks.hpp and others) consists of free functions
// that take a State and a Turn. These invariants hold between the tables:
//   1. The allocated resources in `inventory` are the resources of all tasks whose `holds` is true,
//      plus the resources of all `executors`.
//   2. An executor is in `executors` as long as `holds` is true for one of its tasks. A custom
//      executor is also in `custom_executors`. It stays in both tables as long as its process runs,
//      even if it has no tasks.
//   3. A task that has a stream has an update that the master has not acknowledged.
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

// The kinds of alarms that an agent sets. An alarm is identified by its kind and by a number, its
// owner.
enum class AlarmKind : std::uint32_t {
  Link,   // The next attempt to reach the master is due. The owner is 0.
  Retry,  // A status update must be resent. The owner is 0.
  // A custom executor's time to register or to shut down has expired. The owner is the executor's
  // number.
  Executor,
  Deadline,  // A task has reached its maximum run time. The owner is the task's slot.
  Status,    // A task's next status check is due. The owner is the task's slot.
  Health,    // A task's next health check is due. The owner is the task's slot.
  // A custom executor's time to stop a preempted task has expired. The owner is the task's slot.
  Victim,
};

// The state of the agent's registration with the leading master.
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
  AgentId id;  // The agent's id. It is invalid until the agent has registered.
  // The id of the cluster that assigned the agent's id. It is invalid in simulations.
  ClusterId cluster;
  // How many times a master has told this process to discard its agent id.
  std::uint32_t incarnation = 0;
  bool id_durable = false;  // True if the agent's id is durable in the store.
  bool id_storing = false;  // True while the agent's id is being written to the store.
  // The messages from the master that arrived while `standing` was Storing.
  std::vector<Event> held;
  // True while the agent waits for the tasks of its previous id to end before it registers again.
  bool shutting_down = false;
  // The terms of the current drain, or nullopt if the agent is not draining.
  std::optional<DrainTerms> drain;
  Journal journal;
  Inventory inventory;
  Resources to_lend;  // The revocable resources that the backend last asked the agent to offer.
  // True if the revocable resources changed while the agent was not registered, so that the master
  // must still be notified.
  bool lent_unsent = false;
  HostedExecutors executors;
  CustomExecutors custom_executors;
  Outcomes outcomes;
  // True while the newest total resources and operation outcomes are being written to the store.
  bool resources_storing = false;
  HostedTasks tasks;
  Owners owners;
  Supervisor supervisor;
  Recent<CompletedTask> completed;
  // The number of completed tasks, indexed by their terminal state.
  std::array<std::uint64_t, kTaskStates> ends{};
  StatusUpdates updates;
  // The time for which the Retry alarm is set, or kTimeMax if it is not set.
  Time retry_armed = kTimeMax;
  // The pending work on persistent volumes. It is null if AgentOptions::keeps_volumes is false.
  std::shared_ptr<VolumeWork> volumes;
  // The preempted tasks. It is null until the first preemption on this agent.
  std::shared_ptr<Victims> victims;
  // The executors that existed when the session with the master opened. The list is kept until the
  // agent is registered. The master uses only one of the registration messages of a session, so all
  // of them must list the same executors. Later exits are sent as separate messages.
  std::vector<RegisterAgent::Hosted> executors_to_report;
};

}  // namespace meseta::agent
