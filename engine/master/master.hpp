// Master is the component that offers the resources of agents to frameworks and tracks their tasks.
//
//     agents --RegisterAgent, Update--> Master <--Subscribe, Accept, Ack, ...-- frameworks
//            <--RunTask, AckForward----        ---Offers, UpdateForward, ...-->
//
// It has tables of agents, frameworks, offers and tasks, and policies that are independent of each
// other: the Allocator decides who is offered what, the Registry has the facts that survive a
// restart. Only the leading master acts. After its election it knows the records of the registry,
// and learns about tasks when agents reregister.
//
// A fact that must survive the master is stored first. It takes effect while the Stored event is
// handled. Until then its record is staged. If the store fails, the master resigns.
//
// The data is in State (state.hpp). The handlers are in one file for each concern:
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

  // These are for observers. Statistics continue over elections. Everything else is reset by them.
  [[nodiscard]] bool leading() const { return state_.leading; }
  [[nodiscard]] Epoch epoch() const { return state_.epoch; }
  [[nodiscard]] const MasterOptions& options() const { return state_.options; }
  [[nodiscard]] const Authorizer& authorizer() const { return state_.authorizer; }
  [[nodiscard]] const MasterStats& stats() const { return state_.stats; }
  // The resources of all tasks and executors that have not ended.
  [[nodiscard]] const Quantities& allocated() const { return state_.allocated; }
  [[nodiscard]] const Allocator* allocator() const {  // Null if this is not the leader.
    return state_.allocator.get();
  }
  // Null if this is not the leader.
  [[nodiscard]] const CallLimiter* limiter() const { return state_.limiter.get(); }
  // Whether a message on this session would be queued or dropped now.
  [[nodiscard]] bool holds_back(SessionId session, Time now) const;
  // The kind of the latest call taken from the queue. stats().calls_taken counts them.
  [[nodiscard]] Kind call_taken() const { return state_.taken; }
  [[nodiscard]] const Registry& registry() const { return state_.registry; }
  [[nodiscard]] const AgentTable& agents() const { return state_.agents; }
  [[nodiscard]] const FrameworkTable& frameworks() const { return state_.frameworks; }
  // The number of agents in the registry that have not reregistered since the election.
  [[nodiscard]] std::uint32_t agents_awaited() const { return state_.agents_awaited; }
  // The number of agents that wait for their turn to be marked unreachable.
  [[nodiscard]] std::size_t agents_lost() const { return state_.lost.queue.size(); }
  // The agents that the registry has as reachable, and those that are connected and answer pings.
  [[nodiscard]] std::uint32_t agents_known() const;
  [[nodiscard]] std::uint32_t agents_reached() const { return state_.lost.reached; }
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
  // For each shape of a demand, the highest priority first. This must be the leader.
  [[nodiscard]] std::vector<ShapeOutlook> outlook(FrameworkId framework, const Text& role,
                                                  Time now) const;
  // Returns the teams that have a limit. Returns none if this is not the leader.
  [[nodiscard]] std::vector<TeamUse> team_use() const;
  // Null unless the task is a victim.
  [[nodiscard]] Ref<PreemptionCause> preemption_of(Slot task) const;

  // The caller must take the news regularly while they are kept. That ends with the leadership.
  void keep_news(bool wanted) { state_.keeps_news = wanted; }
  [[nodiscard]] std::vector<MasterNews> take_news() { return std::exchange(state_.news, {}); }

  // Replaces the ACLs of the options, or refuses and changes nothing. This is no event, so a
  // history does not have it.
  [[nodiscard]] Result<void> set_acls(Acls acls);

  // For a simulator that handles some events in its own way. A history has none of its changes.
  [[nodiscard]] master::State& state() { return state_; }

 private:
  master::State state_;
};

}  // namespace meseta
