// State holds all data of a master. Turn holds the event that is being handled, the time and the
// outbox.
//
// The other files in this folder (registration.hpp, agents.hpp, frameworks.hpp and others) consist
// of free functions that take a State and a Turn. These invariants hold between the tables:
//   1. Each task and each offer is in the list of its agent and in the list of its framework.
//   2. An agent that is not `accounted` has neither tasks nor offers. An agent without a session
//      has no offers. A framework has offers only if it is Connected or Leaving.
//   3. The allocator counts the resources in the offer table as offered. It counts the resources of
//      executors and of non-terminal tasks as used, and `allocated` is their sum. It also counts
//      allotments as used.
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

// The kinds of alarms that a master sets. An alarm is identified by its kind and by a number, its
// owner. The owner is 0 unless stated otherwise.
enum class AlarmKind : std::uint32_t {
  Run,       // The next allocation run is due.
  Offers,    // The oldest offer times out.
  Election,  // The time for agents to reregister after the election has passed.
  Agent,     // A disconnected agent's time to reregister has expired. The owner is the agent's id.
  // A disconnected framework's failover timeout has expired. The owner is the framework's id.
  Framework,
  Recovery,    // The allocator's pause for quota recovery has timed out.
  Calls,       // The next queued call is due.
  LostAgent,   // The next agent in the queue of lost agents is due to be marked unreachable.
  Suspect,     // It is time to decide whether a suspect agent is lost. The owner is the agent's id.
  Preemption,  // The next round of preemption is due.
  Drain,       // A framework's drain delay on an agent has expired. The owner is the agent's id.
  Removal [[deprecated("use LostAgent")]] = LostAgent,
  Doubt [[deprecated("use Suspect")]] = Suspect,
};

// An operator's call whose reply is waiting for the store or for an agent.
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
  // The framework that made the call, if the event comes from the rate limiter's queue. Otherwise
  // kNoSlot.
  Slot caller = kNoSlot;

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

// The resources that an ended task or executor of a service has released, and that are offered to
// the same framework first. See declared_services.hpp.
struct KeptResources {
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
  Epoch epoch;  // The epoch of this master's latest election.
  // The number of records that this process has written, which is also the ticket of the latest
  // write.
  std::uint64_t tickets = 0;
  Authorizer authorizer;

  // Everything below is reset by an election.
  ClusterId cluster;  // The cluster's id. It is invalid in simulations.
  // True if new ids must not contain the cluster's id, because the registry cannot store it.
  bool plain_ids = false;
  // Returns the cluster id to put into new agent and framework ids.
  [[nodiscard]] ClusterId cluster_of_ids() const { return plain_ids ? ClusterId{} : cluster; }
  // The allocator and the limiter exist only while this master is the leader.
  std::unique_ptr<Allocator> allocator;
  std::unique_ptr<CallLimiter> limiter;
  // The calls that a rate limit has queued. The key is the value of stats.calls when the call
  // arrived.
  Lookup<std::uint64_t, HeldCall> held_calls;
  Registry registry;
  std::map<std::uint64_t, Record> staged;  // The records that are being stored, by ticket.
  // The operator calls that wait for a reply, by the ticket of their record or a key from
  // await_outcome().
  std::map<std::uint64_t, OperatorCall> calls;
  // The number of operator calls so far that have waited for an agent. It is used to make their
  // keys.
  std::uint64_t awaited_outcomes = 0;
  AgentTable agents;
  FrameworkTable frameworks;
  OfferTable offers;
  InverseOfferTable inverse_offers;
  MaintenanceTable maintenance;
  LostAgents lost;
  TaskTable tasks;
  // For each task's slot, the status details that remain valid until the task's next update.
  Lookup<std::uint64_t, Ref<StatusDetails>> details;
  ExecutorTable executors;
  OperationTable operations;
  Lookup<SessionId, Peer> sessions;
  std::uint32_t next_agent = 0;
  std::uint32_t next_framework = 0;
  std::uint32_t agents_in_transition = 0;
  std::uint32_t agents_awaited = 0;
  // How many more agents must reregister before quota recovery ends and the allocator resumes.
  std::uint32_t agents_wanted = 0;
  Quantities allocated;
  bool election_armed = false;
  Time run_armed = kTimeMax;
  Time offers_armed = kTimeMax;
  Time calls_armed = kTimeMax;
  // The kind of the call that was most recently served from the rate limiter's queue.
  Kind taken = 0;

  bool keeps_news = false;
  std::vector<MasterNews> news;
  std::vector<Grant> grants;  // A scratch buffer that each allocation run reuses.
  // `answered` and `declined` are scratch buffers that each DECLINE call reuses.
  std::vector<Slot> answered;
  std::vector<DeclinedOffer> declined;

  // The state of preemption, or null if preemption is disabled. See
  // preemption/preemption_state.hpp.
  std::shared_ptr<Preemption> preemption;
  // The resources that frameworks use without tasks. It is null until first needed. See
  // job_parts.hpp.
  std::shared_ptr<JobAllocations> allotments;
  Time elected;
  bool has_services = false;  // True if any namespace has declared services to this leader.
  // The resources of ended service tasks that have not been offered to their frameworks yet.
  std::vector<KeptResources> kept_resources;

  // The ids of the tasks that were removed together with unreachable agents. It may be null if
  // there are none.
  std::shared_ptr<UnreachableTasks> unreachable_tasks;
  std::set<AgentId> disconnected;  // The agents that are in the state Disconnected.
  // The agents that are being removed because a new agent has registered at their address.
  std::set<AgentId> replaced;
};

}  // namespace meseta::master
