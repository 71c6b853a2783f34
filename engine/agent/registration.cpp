#include "engine/agent/registration.hpp"

#include <utility>

#include "engine/agent/dispatch.hpp"
#include "engine/agent/executors.hpp"
#include "engine/agent/lending.hpp"
#include "engine/agent/operations.hpp"
#include "engine/agent/tasks.hpp"
#include "engine/agent/updates.hpp"
#include "engine/agent/victims.hpp"
#include "engine/agent/volume_work.hpp"
#include "engine/base/probe.hpp"

namespace meseta::agent {

namespace {

void send_registration(State& a, const Turn& turn) {
  RegisterAgent message{
      .agent = a.id, .info = a.options.info, .incarnation = a.incarnation, .cluster = a.cluster};
  for (const Slot slot : a.tasks.ordered()) {
    const HostedTask& task = a.tasks[slot];
    if (task.muted) continue;
    RegisterAgent::Running running{.framework = task.framework,
                                   .task = task.info,
                                   .state = task.state,
                                   .status_state = task.state,
                                   .details = a.tasks.details(slot),
                                   .since = a.tasks.since(slot),
                                   .owner = a.owners.find(task.framework)};
    if (task.stream != StatusUpdates::kNone) {
      running.status_state = a.updates.head(task.stream).state;
      running.status_uuid = update_uuid(a.id, task, a.updates.ordinal(task.stream));
    }
    message.tasks.push_back(std::move(running));
  }
  if (a.inventory.total() != a.options.info->resources) message.total = a.inventory.total();
  message.outcomes = outcomes_to_report(a);
  message.executors = a.executors_to_report;
  for (RegisterAgent::Hosted& hosted : message.executors) {
    hosted.owner = a.owners.find(hosted.framework);
  }
  message.completed = a.completed.list();
  if (a.victims && a.id.valid()) message.preempted = victims_to_report(a);
  turn.out.send(a.link.session(), std::move(message));
}

}  // namespace

void on_leader_is(State& a, const LeaderIs& report, const Turn& turn) {
  if (a.link.leader_is(report, turn.out)) disconnect(a, turn);
}

void on_session_opened(State& a, const SessionOpened& report, const Turn& turn) {
  if (!a.link.opened(report, turn.now, turn.out)) return;
  a.executors_to_report = a.executors.list();
  // Discard the pending exits. The master infers them from the executor list in the registration.
  static_cast<void>(a.executors.take_exited());
  send_registration(a, turn);
}

void on_session_closed(State& a, const SessionClosed& report, const Turn& turn) {
  if (a.link.closed(report, turn.now, turn.out)) return disconnect(a, turn);
  a.custom_executors.closed(report.session);
}

void on_link_alarm(State& a, const Turn& turn) {
  if (a.link.alarm(turn.now, turn.out)) send_registration(a, turn);
}

void on_agent_registered(State& a, const AgentRegistered& message, const Turn& turn) {
  // Ignore the answer to a duplicate registration.
  if (a.standing != Standing::Unregistered) return;
  // Ignore an answer that is meant for another agent id.
  if (a.id.valid() && message.agent != a.id) return;
  a.link.answered(turn.out);
  const bool same = std::exchange(a.cluster, message.cluster) == message.cluster;
  a.id = message.agent;
  a.journal.resume(turn.out);
  if (a.id_durable && same) return finish_registration(a, turn);

  a.standing = Standing::Storing;
  if (std::exchange(a.id_storing, true) && same) {
    PROBE("agent: registered again before its id was durable");
    return;
  }
  a.journal.save(Journal::kIdentity, AgentIdentity{a.id, a.cluster}, turn.out);
}

void finish_registration(State& a, const Turn& turn) {
  a.standing = Standing::Registered;
  a.executors_to_report.clear();
  if (a.victims) a.victims->registered = turn.now;
  a.updates.resume();
  send_due_updates(a, turn);
  send_exited_executors(a, turn);
  send_lent(a, turn);
  if (!a.resources_storing) send_new_outcomes(a, turn);
  for (const Event& event : std::exchange(a.held, {})) {
    // Check the session each time, because an earlier queued message may have ended it.
    if (a.link.is(event.session)) dispatch_message(a, {event, turn.now, turn.out});
  }
}

void disconnect(State& a, const Turn& turn) {
  if (a.victims && a.standing == Standing::Registered)
    a.victims->past.age(a.victims->registered, turn.now);
  a.standing = Standing::Unregistered;
  a.drain.reset();
  a.held.clear();
  if (a.volumes) a.volumes->deferred.clear();
  a.updates.pause();
  if (a.victims) kill_victims(a, turn);
  arm_retry(a, turn);
}

void on_shutdown_agent(State& a, const ShutdownAgent& message, const Turn& turn) {
  disconnect(a, turn);
  kill_silently(a, {}, turn);
  if (message.gone) return a.link.suspend(turn.out);
  forget_outcomes(a, turn);
  a.id = AgentId{};
  a.cluster = ClusterId{};
  ++a.incarnation;
  a.id_durable = false;
  a.id_storing = false;
  a.journal.drop(Journal::kIdentity);
  a.journal.note(AgentIdentity{}, turn.out);
  if (!await_last_tasks(a, turn)) a.link.restart(turn.now, turn.out);
}

void leave_cluster(State& a, const Turn& turn) {
  if (a.standing != Standing::Unregistered) turn.out.send(a.link.session(), UnregisterAgent{});
  a.shutting_down = false;
  disconnect(a, turn);
  kill_silently(a, {}, turn);
  a.link.suspend(turn.out);
}

void yield_identity(State& a, const Turn& turn) {
  if (a.standing == Standing::Unregistered) kill_silently(a, {}, turn);
}

bool await_last_tasks(State& a, const Turn& turn) {
  a.shutting_down = a.tasks.size() + a.custom_executors.size() > 0;
  if (a.shutting_down) a.link.suspend(turn.out);
  return a.shutting_down;
}

void register_if_empty(State& a, const Turn& turn) {
  if (!a.shutting_down || a.tasks.size() + a.custom_executors.size() > 0) return;
  a.shutting_down = false;
  a.link.resume(turn.out);
}

}  // namespace meseta::agent
