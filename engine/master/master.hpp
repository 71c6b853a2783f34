// Master is the component that offers the resources of agents to frameworks and tracks their tasks.
//
//     agents --RegisterAgent, Update--> Master <--Subscribe, Accept, Ack, ...-- frameworks
//            <--RunTask, AckForward----        ---Offers, UpdateForward, ...-->
//
// The master has tables of agents, frameworks, offers and tasks. It delegates to policy objects
// that do not know each other: the Allocator decides which framework is offered what, and the
// Registry holds the state that survives a restart. Only the leading master acts. After its
// election it knows the registry's records, and it learns about tasks when agents reregister.
//
// A change that must survive the master is written to the store first. Its record is "staged" until
// the Stored event arrives, and only then does the change take effect. If the store fails, the
// master resigns.
//
// The master's data is in State (state.hpp). The handlers are split into one file per topic:
//
//     dispatch             calls the handlers       frameworks         subscription, failover
//     leadership           election, registry       framework_removal  teardown, timeout
//     registration         registration of agents   offers             runs, declines, rescinds
//     agent_comparison     tasks of an agent        accept             ACCEPT calls
//     reported_operations  operations of an agent   launch             LAUNCH, LAUNCH_GROUP
//     agents, lost_agents  removal of agents        apply_operation    RESERVE, CREATE, ...
//     executors, tasks     their records            operations         outcomes of operations
//     updates, reconcile   status of tasks          operate_on_agent   operations of operators
//     operator_calls       weights, whitelist       quota_calls        quotas
//     maintenance          maintenance schedule     inverse_offers     inverse offers
//     oversubscription     revocable resources      quota_recovery     pause after an election
//     spared_tasks         delays of drains
//     agent_calls          drain, deactivate        call_limits        rate limits
//     demands              offers on demand         preemption/        ends tasks to make room
#pragma once

#include <cstddef>

#include "engine/master/preemption_outlook.hpp"
#include "engine/master/state.hpp"
#include "engine/master/team_use.hpp"

namespace meseta {

class Master : public Component {
 public:
  explicit Master(MasterOptions options);

  void handle(const Event& event, Time now, Outbox& out) override;
  void prefetch(const Event& event, int step) const override;

  // The following functions give read-only access to the master's state. The statistics are kept
  // across elections, but the tables are reset.
  [[nodiscard]] bool leading() const { return state_.leading; }
  [[nodiscard]] Epoch epoch() const { return state_.epoch; }
  [[nodiscard]] const MasterOptions& options() const { return state_.options; }
  [[nodiscard]] const Authorizer& authorizer() const { return state_.authorizer; }
  [[nodiscard]] const MasterStats& stats() const { return state_.stats; }
  // Returns the sum of the resources of all tasks and executors that have not ended.
  [[nodiscard]] const Quantities& allocated() const { return state_.allocated; }
  // Returns the allocator, or null if this master is not the leader.
  [[nodiscard]] const Allocator* allocator() const { return state_.allocator.get(); }
  // Returns the rate limiter for framework calls, or null if this master is not the leader.
  [[nodiscard]] const CallLimiter* limiter() const { return state_.limiter.get(); }
  // Returns true if the rate limit would queue or drop a call that arrives on this session at
  // `now`.
  [[nodiscard]] bool holds_back(SessionId session, Time now) const;
  // Returns the kind of the call that was most recently served from the rate limiter's queue.
  // stats().calls_taken counts such calls.
  [[nodiscard]] Kind call_taken() const { return state_.taken; }
  [[nodiscard]] const Registry& registry() const { return state_.registry; }
  [[nodiscard]] const AgentTable& agents() const { return state_.agents; }
  [[nodiscard]] const FrameworkTable& frameworks() const { return state_.frameworks; }
  // Returns the number of agents in the registry that have not reregistered since the election.
  [[nodiscard]] std::uint32_t agents_awaited() const { return state_.agents_awaited; }
  // Returns the number of agents that are queued to be marked unreachable.
  [[nodiscard]] std::size_t agents_lost() const { return state_.lost.queue.size(); }
  // agents_known() returns the number of agents that the registry lists as reachable.
  // agents_reached() returns the number of agents that are connected and answer pings.
  [[nodiscard]] std::uint32_t agents_known() const;
  [[nodiscard]] std::uint32_t agents_reached() const { return state_.lost.reachable_count; }
  [[nodiscard]] std::size_t offers() const { return state_.offers.size(); }
  [[nodiscard]] std::size_t inverse_offers() const { return state_.inverse_offers.size(); }
  [[nodiscard]] std::size_t tasks() const { return state_.tasks.size(); }
  [[nodiscard]] std::size_t operations() const { return state_.operations.size(); }
  [[nodiscard]] const OfferTable& offer_table() const { return state_.offers; }
  [[nodiscard]] const TaskTable& task_table() const { return state_.tasks; }
  [[nodiscard]] const ExecutorTable& executor_table() const { return state_.executors; }
  [[nodiscard]] const OperationTable& operation_table() const { return state_.operations; }
  [[nodiscard]] const InverseOfferTable& inverse_offer_table() const {
    return state_.inverse_offers;
  }
  [[nodiscard]] const MaintenanceTable& maintenance_table() const { return state_.maintenance; }
  // Returns what preemption is doing for each shape of the framework's demand in `role`, highest
  // priority first. This master must be the leader.
  [[nodiscard]] std::vector<ShapeOutlook> outlook(FrameworkId framework, const Text& role,
                                                  Time now) const;
  // Returns the usage of each team that has a limit, or an empty list if this master is not the
  // leader.
  [[nodiscard]] std::vector<TeamUse> team_use() const;
  // Returns why the task is being preempted, or null if it is not being preempted.
  [[nodiscard]] Ref<PreemptionCause> preemption_of(Slot task) const;

  // Turns the recording of news (see news.hpp) on or off. While it is on, the caller must call
  // take_news() regularly. It is turned off when the master stops leading.
  void keep_news(bool wanted) { state_.keeps_news = wanted; }
  [[nodiscard]] std::vector<MasterNews> take_news() { return std::exchange(state_.news, {}); }

  // Replaces the master's ACLs, or returns an error and changes nothing. The change is not an
  // event, so a recorded history does not contain it.
  [[nodiscard]] Result<void> set_acls(Acls acls);

  // Gives write access to the state, for a simulator that handles some events itself. A recorded
  // history does not contain changes that are made in this way.
  [[nodiscard]] master::State& state() { return state_; }

 private:
  master::State state_;
};

}  // namespace meseta
