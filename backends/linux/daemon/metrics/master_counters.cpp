#include "backends/linux/daemon/metrics/master_counters.hpp"

#include <algorithm>
#include <variant>

namespace meseta {

namespace {

constexpr std::pair<Kind, const char*> kCountedMessages[] = {
    {kind_of<Subscribe>, "register_framework"},
    {kind_of<Teardown>, "unregister_framework"},
    {kind_of<DeactivateFramework>, "deactivate_framework"},
    {kind_of<Accept>, "launch_tasks"},
    {kind_of<Decline>, "decline_offers"},
    {kind_of<Revive>, "revive_offers"},
    {kind_of<Suppress>, "suppress_offers"},
    {kind_of<RequestOffers>, "resource_request"},
    {kind_of<Kill>, "kill_task"},
    {kind_of<Ack>, "status_update_acknowledgement"},
    {kind_of<OperationAck>, "operation_status_update_acknowledgement"},
    {kind_of<Reconcile>, "reconcile_tasks"},
    {kind_of<ReconcileOperations>, "reconcile_operations"},
    {kind_of<MessageToExecutor>, "framework_to_executor"},
    {kind_of<MessageToFramework>, "executor_to_framework"},
    {kind_of<RegisterAgent>, "register_slave"},
    {kind_of<UnregisterAgent>, "unregister_slave"},
    {kind_of<AgentTotal>, "update_slave"},
    {kind_of<Update>, "status_update"},
    {kind_of<OperationUpdate>, "operation_status_update"},
    {kind_of<ExitedExecutor>, "exited_executor"}};

// The messages that the master passes on between frameworks and agents.
constexpr std::pair<Kind, const char*> kRelayedMessages[] = {
    {kind_of<Update>, "status_updates"},
    {kind_of<Ack>, "status_update_acknowledgements"},
    {kind_of<OperationAck>, "operation_status_update_acknowledgements"},
    {kind_of<MessageToExecutor>, "framework_to_executor_messages"},
    {kind_of<MessageToFramework>, "executor_to_framework_messages"}};

bool is_master_alarm(const Event& event, master::AlarmKind kind) {
  return event.body.is<Alarm>() && event.as<Alarm>().kind == static_cast<std::uint32_t>(kind);
}

// Converts the name of a status source or reason for use in a metric. In the Mesos format, a
// leading `agent` becomes `slave`, as in the keys of Mesos.
std::string status_word(std::string_view name, MetricFormat format) {
  constexpr std::string_view kAgentWord = "agent";
  std::string word = metric_word(name);
  if (format == MetricFormat::Snapshot && word.starts_with(kAgentWord)) {
    word.replace(0, kAgentWord.size(), "slave");
  }
  return word;
}

}  // namespace

void MasterCounters::handled(const Handled& what, std::span<const Want> wants) {
  if (what.event.body.is<Elected>()) node_ = what.target;
  if (what.target == node_) {
    time_runs(what, wants);
    time_registry(what, wants);
    count_message(what.event, wants);
    count_removals(what.event, wants);
    frameworks_.count(what.event, wants);
    frameworks_.forget_removed(master_.options().completed_frameworks_max);
    operations_.count(master_, what.event, wants);
    before_ = master_.stats();
  }
  next_.handled(what, wants);
}

void MasterCounters::task_ended(const StatusUpdate& status) {
  ++ends_[static_cast<std::size_t>(status.state)];
  if (to_string(status.reason).starts_with("REASON_") && status.reason != StatusReason::None) {
    ++reasons_[{status.state, status.source, status.reason}];
  }
  frameworks_.task_ended(status);
}

void MasterCounters::count_message(const Event& event, std::span<const Want> wants) {
  if (event.body.is<Subscribe>() && event.as<Subscribe>().framework.valid()) {
    ++resubscriptions_;
  } else if (event.body.is<RegisterAgent>() && event.as<RegisterAgent>().agent.valid()) {
    ++reregistrations_;
  } else {
    ++received_[event.kind()];
  }
  const MasterStats& stats = master_.stats();
  // If the call was queued by a rate limit, its outcome is counted later, when the master takes it
  // from the queue.
  if (stats.calls_queued != before_.calls_queued) return;
  const Kind kind = stats.calls_taken == before_.calls_taken ? event.kind() : master_.call_taken();
  outcomes_[kind].add(stats.ignored == before_.ignored && stats.refusals == before_.refusals &&
                      !sends_kind(wants, kind_of<FrameworkError>));
}

// Counts the agents that become due to be marked unreachable, and the cancellations. An agent is
// either marked unreachable at once, or waits in a queue. A waiting agent that reregisters counts
// as canceled.
void MasterCounters::count_removals(const Event& event, std::span<const Want> wants) {
  const std::uint64_t waited = std::exchange(agents_lost_, master_.agents_lost());
  std::uint64_t due = agents_lost_;
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Persist) continue;
    if (std::holds_alternative<AgentUnreachable>(*want.record)) ++due;
    if (event.body.is<UnregisterAgent>()) ++unregistered_;
  }
  if (due < waited) {
    unreachable_canceled_ += waited - due;
    return;
  }
  unreachable_scheduled_ += due - waited;
  if (is_master_alarm(event, master::AlarmKind::Election)) missed_after_election_ += due - waited;
}

void MasterCounters::time_runs(const Handled& what, std::span<const Want> wants) {
  if (master_.stats().runs != before_.runs) {
    runs_.add(clock_.now() - what.now);
    run_delays_.add(what.now - run_due_);
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Arm &&
        want.kind == static_cast<std::uint32_t>(master::AlarmKind::Run)) {
      run_due_ = std::max(want.at, what.now);
    }
  }
}

void MasterCounters::time_registry(const Handled& what, std::span<const Want> wants) {
  if (!master_.leading()) {
    storing_.clear();
  } else if (what.event.body.is<Stored>()) {
    while (!storing_.empty() && storing_.front().first <= what.event.as<Stored>().ticket) {
      stores_.add(what.now - storing_.front().second);
      storing_.pop_front();
    }
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Persist) continue;
    storing_.emplace_back(want.owner, what.now);
  }
}

void MasterCounters::write(MetricWriter& out) const {
  write_messages(out);
  write_removals(out);
  operations_.write(out);
  for (const auto& [end, count] : reasons_) {
    const auto& [state, source, reason] = end;
    out.add({"master/task_{state}/source_{source}/reason_{reason}", "master_task_end_reasons_total",
             "Ended tasks whose status includes a reason."},
            {metric_word(to_string(state)), status_word(to_string(source), out.format()),
             status_word(to_string(reason), out.format())},
            count);
  }
  out.add({"allocator/mesos/allocation_runs", "allocator_runs_total",
           "Allocation runs, in which the master looks for offers to make."},
          {}, master_.stats().runs);
  out.add({"allocator/mesos/allocation_run_ms", "allocator_run_seconds",
           "Duration of an allocation run."},
          runs_);
  out.add({"allocator/mesos/allocation_run_latency_ms", "allocator_run_delay_seconds",
           "Time that an allocation run waited after it was due."},
          run_delays_);
  out.add({"registrar/state_store_ms", "registry_write_seconds", "Time until a record is durable."},
          stores_);
  out.add({"registrar/queued_operations", "registry_pending_records",
           "Records that are not durable yet."},
          {}, storing_.size());
}

void MasterCounters::write_messages(MetricWriter& out) const {
  constexpr Metric kReceived{"master/messages_{type}", "master_messages_total",
                             "Messages from frameworks and agents."};
  for (const auto& [kind, type] : kCountedMessages) out.add(kReceived, {type}, received_[kind]);
  out.add(kReceived, {"reregister_framework"}, resubscriptions_);
  out.add(kReceived, {"reregister_slave"}, reregistrations_);
  constexpr Metric kRelayed{"master/{outcome}_{type}", "master_relayed_messages_total",
                            "Messages between frameworks and agents. Invalid ones are dropped."};
  for (const auto& [kind, type] : kRelayedMessages) {
    out.add(kRelayed, {"valid", type}, outcomes_[kind].valid);
    out.add(kRelayed, {"invalid", type}, outcomes_[kind].invalid);
  }
  out.add(
      {"master/dropped_messages", "master_dropped_messages_total",
       "Messages that came too late, from an unknown sender, or above a rate limit's capacity."},
      {}, master_.stats().ignored + master_.stats().calls_dropped);
}

void MasterCounters::write_removals(MetricWriter& out) const {
  const MasterStats& stats = master_.stats();
  constexpr Metric kUnreachable{
      "master/slave_unreachable_{step}", "master_agent_unreachable_steps_total",
      "Attempts to mark an agent unreachable: scheduled, completed or canceled."};
  out.add(kUnreachable, {"scheduled"}, unreachable_scheduled_);
  out.add(kUnreachable, {"completed"}, stats.agents_unreachable);
  out.add(kUnreachable, {"canceled"}, unreachable_canceled_);
  constexpr Metric kRemovals{"master/slave_removals/reason_{reason}", "master_agent_removals_total",
                             "Agents that were removed."};
  out.add(kRemovals, {"unhealthy"}, stats.agents_unreachable);
  out.add(kRemovals, {"unregistered"}, unregistered_);
  out.add(kRemovals, {"gone"}, stats.agents_gone);
  out.add(kRemovals, {"registered"}, stats.agents_replaced);
  out.add({.key = "master/slave_removals"}, {},
          stats.agents_unreachable + unregistered_ + stats.agents_gone + stats.agents_replaced);
  out.add({"master/recovery_slave_removals", "master_agents_missed_after_election_total",
           "Agents that did not reregister in time after an election."},
          {}, missed_after_election_);
}

}  // namespace meseta
