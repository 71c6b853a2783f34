// State is the data of a master. Turn is the event that is being handled, with time and outbox.
//
// The other files of this folder (registration.hpp, agents.hpp, frameworks.hpp, ...) have functions
// on these two. The tables have these invariants:
//   1. A task and an offer are in the lists of their agent and of their framework.
//   2. An agent that is not `accounted` has neither tasks nor offers. An agent without a session
//   has
//      no offers. A framework has offers only if it is Connected or Leaving.
//   3. In the allocator the resources in the offer table are offered. Those of executors and of
//      tasks that are not terminal are used, and `allocated` is their sum. Allotments are used,
//      too.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "engine/allocator/allocator.hpp"
#include "engine/authorizer/authorizer.hpp"
#include "engine/base/check.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/event.hpp"
#include "engine/event/outbox.hpp"
#include "engine/event/records.hpp"
#include "engine/limiter/call_limiter.hpp"
#include "engine/master/news.hpp"
#include "engine/master/options.hpp"
#include "engine/master/stats.hpp"
#include "engine/master/tables/agent_table.hpp"
#include "engine/master/tables/executor_table.hpp"
#include "engine/master/tables/framework_table.hpp"
#include "engine/master/tables/inverse_offer_table.hpp"
#include "engine/master/tables/lost_agents.hpp"
#include "engine/master/tables/maintenance_table.hpp"
#include "engine/master/tables/offer_table.hpp"
#include "engine/master/tables/operation_table.hpp"
#include "engine/master/tables/task_table.hpp"
#include "engine/registry/registry.hpp"

namespace meseta::master {

// The purposes of a master's alarms. The owner is 0 if it is not mentioned.
enum class AlarmKind : std::uint32_t {
  Run,         // The next allocation run is due.
  Offers,      // The oldest offer times out.
  Election,    // The time for agents to reregister after the election has passed.
  Agent,       // A disconnected agent times out. The owner is its id.
  Framework,   // A disconnected framework times out. The owner is its id.
  Recovery,    // The pause for quota recovery times out.
  Calls,       // The next queued call is due.
  LostAgent,   // The next lost agent is to be marked unreachable.
  Suspect,     // A suspect agent may be lost now. The owner is its id.
  Preemption,  // The next round of preemption is due.
  Drain,       // A drain spares a framework no longer. The owner is the id of the agent.
  Removal [[deprecated("use LostAgent")]] = LostAgent,
  Doubt [[deprecated("use Suspect")]] = Suspect,
};

// An operator call that waits for the store or an agent.
struct OperatorCall {
  SessionId session;
  std::uint64_t call = 0;
};

// A call that is queued because of a rate limit.
struct HeldCall {
  Event event;
  Slot framework = kNoSlot;
};

// The event that is being handled, its time, and the outbox for the results.
struct Turn {
  const Event& event;
  Time now;
  Outbox& out;
  Slot caller = kNoSlot;  // The framework, if the event is a call from the queue.

  void arm(AlarmKind kind, std::uint64_t owner, Time at) const {
    out.arm(static_cast<std::uint32_t>(kind), owner, at);
  }
  void disarm(AlarmKind kind, std::uint64_t owner) const {
    out.disarm(static_cast<std::uint32_t>(kind), owner);
  }
};

// The agent or framework at the other end of a session.
struct Peer {
  enum class Side : std::uint8_t { Agent, Framework };
  Side side = Side::Agent;
  Slot slot = kNoSlot;
};

// What a task or an executor of this name has released. See declared_services.hpp.
struct KeptRoom {
  Text name;
  AgentId agent;
  std::uint16_t role = 0;  // An index into FrameworkRecord::roles.
  Resources resources;
  std::optional<Priority> priority = {};
  FrameworkId framework = {};
};

struct JobAllocations;
using Allotments [[deprecated("use JobAllocations")]] = JobAllocations;
struct Preemption;
struct UnreachableTasks;

struct State {
  explicit State(MasterOptions chosen)
      : options(std::move(chosen)),
        authorizer(options.acl_limits, options.authorization_policy),
        registry({.removed_frameworks_max = options.completed_frameworks_max,
                  .gone_agents_max = options.gone_agents_max}) {
    CHECK(authorizer.set(options.acls).has_value());
    if (options.agent_removal_interval) lost.limiter.emplace(*options.agent_removal_interval);
  }

  MasterOptions options;
  MasterStats stats;
  bool leading = false;
  Epoch epoch;                // The epoch of this master's latest election.
  std::uint64_t tickets = 0;  // The number of records that this process has written.
  Authorizer authorizer;

  // Everything below is reset by an election.
  ClusterId cluster;       // Unknown in simulations.
  bool plain_ids = false;  // See Elected.
  // The cluster that new ids name.
  [[nodiscard]] ClusterId cluster_of_ids() const { return plain_ids ? ClusterId{} : cluster; }
  std::unique_ptr<Allocator> allocator;  // Null unless this is the leader. So is the limiter.
  std::unique_ptr<CallLimiter> limiter;
  Lookup<std::uint64_t, HeldCall> held_calls;  // By the value of stats.calls at their arrival.
  Registry registry;
  std::map<std::uint64_t, Record> staged;       // By ticket. The records that are being stored.
  std::map<std::uint64_t, OperatorCall> calls;  // By ticket. See also await_outcome().
  std::uint64_t awaited_outcomes = 0;           // The number of calls that waited for an agent.
  AgentTable agents;
  FrameworkTable frameworks;
  OfferTable offers;
  InverseOfferTable inverse_offers;
  MaintenanceTable maintenance;
  LostAgents lost;
  TaskTable tasks;
  Lookup<std::uint64_t, Ref<StatusDetails>> details;  // By slot. The lasting details of tasks.
  ExecutorTable executors;
  OperationTable operations;
  Lookup<SessionId, Peer> sessions;
  std::uint32_t next_agent = 0;
  std::uint32_t next_framework = 0;
  std::uint32_t agents_in_transition = 0;
  std::uint32_t agents_awaited = 0;
  std::uint32_t agents_wanted = 0;  // Must reregister before the allocator is resumed.
  Quantities allocated;
  bool election_armed = false;
  Time run_armed = kTimeMax;
  Time offers_armed = kTimeMax;
  Time calls_armed = kTimeMax;
  Kind taken = 0;  // The kind of the latest call taken from the queue.

  bool keeps_news = false;
  std::vector<MasterNews> news;
  std::vector<Grant> grants;   // Reused by each allocation run.
  std::vector<Slot> answered;  // Reused by each DECLINE, like the next.
  std::vector<DeclinedOffer> declined;

  std::shared_ptr<Preemption>
      preemption;  // Null if it is off. See preemption/preemption_state.hpp.
  std::shared_ptr<JobAllocations> allotments;  // Null before the first. See job_parts.hpp.
  Time elected;
  bool has_services = false;        // A namespace has declared some.
  std::vector<KeptRoom> kept_room;  // That is not offered yet.

  std::shared_ptr<UnreachableTasks> unreachable_tasks;  // Null before the first.
  std::set<AgentId> disconnected;                       // The agents in this state.
  std::set<AgentId> replaced;  // Those that are being removed for a new agent.
};

}  // namespace meseta::master
