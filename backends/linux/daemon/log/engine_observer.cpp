#include "backends/linux/daemon/log/engine_observer.hpp"

#include <variant>

#include "backends/linux/daemon/log/refused_operations.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/operation_authorization.hpp"

namespace meseta {

namespace {

// Logs a warning if a reregistering agent has static reservations that its principal may not make.
// The master accepts a known agent even then, although it would refuse a new agent.
void log_denied_reservations(EventLog& log, const Master& leader, const Event& event) {
  const auto& message = event.as<RegisterAgent>();
  if (!leader.leading() || !message.info || !message.agent.valid()) return;
  const Slot slot = leader.agents().find(message.agent);
  if (slot == kNoSlot || leader.agents()[slot].session != event.session) return;
  const auto allowed = master::authorize_static_reservations(
      leader.authorizer(), master::subject_of(message.principal), message.info->resources);
  if (allowed) return;
  log.write(LogLevel::Warning, "reservation_not_authorized",
            {{"agent", to_string(message.agent)},
             {"principal", message.principal.str()},
             {"why", allowed.error().message}});
}

}  // namespace

void EngineObserver::handled(const Handled& what, std::span<const Want> wants) {
  if (log_.level() == LogLevel::Off) return;
  log_event(what.event);
  preemptions_.handled(what, wants);
  RefusedOperations unanswered(log_, master_);
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Send && want.body.is<OperationUpdateForward>()) {
      const OperationStatus& status = want.body.as<OperationUpdateForward>().status;
      if (!want.session.valid()) unanswered.log(status);
    }
    if (want.verb == Want::Verb::Send) log_message(want.session, want.body);
    if (want.verb == Want::Verb::Close) peers_.erase(want.session);
    if (want.verb == Want::Verb::Persist) log_record(*want.record);
    if (want.verb == Want::Verb::StepDown) log_.write(LogLevel::Error, "master_resigned", {});
    if (want.verb == Want::Verb::Launch && log_.is_enabled(LogLevel::Debug)) {
      const auto& run = want.body.as<RunTask>();
      log_.write(
          LogLevel::Debug, "task_launched",
          {{"framework", known_as(run.framework, run.owner)}, {"task", run.task->name.str()}});
    }
  }
}

void EngineObserver::container_step(const ContainerEvent& event) {
  const ContainerStep& step = event.step;
  const bool failed = !step.failure.empty();
  if (!failed && !log_.is_enabled(LogLevel::Debug)) return;
  const std::string framework = to_string(event.task.framework);
  const std::string took = std::to_string(step.took / microseconds(1));
  if (step.name == "fields") {
    log_.write(LogLevel::Warning, "field_ignored",
               {{"framework", framework},
                {"task", event.task.name.str()},
                {"container", event.container},
                {"why", step.failure}});
  } else if (failed) {
    log_.write(LogLevel::Warning, "container_failed",
               {{"framework", framework},
                {"task", event.task.name.str()},
                {"container", event.container},
                {"step", step.name},
                {"us", took},
                {"why", step.failure}});
  } else {
    log_.write(LogLevel::Debug, "container_step",
               {{"framework", framework},
                {"task", event.task.name.str()},
                {"container", event.container},
                {"step", step.name},
                {"us", took}});
  }
}

void EngineObserver::log_event(const Event& event) {
  switch (event.kind()) {
    case kind_of<Elected>:
      return log_.write(LogLevel::Info, "master_elected",
                        {{"epoch", std::to_string(event.as<Elected>().epoch.value)}});
    case kind_of<SessionClosed>:
      return log_session_end(event.as<SessionClosed>());
    case kind_of<AgentRegistered>:
      // If the master is in this process, the message was already logged when the master sent it.
      if (master_.leading()) return;
      masters_.insert(event.session);
      return log_.write(LogLevel::Info, "agent_registered",
                        {{"agent", to_string(event.as<AgentRegistered>().agent)}});
    case kind_of<AgentRefused>:
      return log_refusal(event.as<AgentRefused>());
    case kind_of<ShutdownAgent>:
      if (master_.leading()) return;
      return log_.write(LogLevel::Warning, "agent_shut_down",
                        {{"why", event.as<ShutdownAgent>().reason.str()}});
    case kind_of<RegisterAgent>:
      return log_denied_reservations(log_, master_, event);
    case kind_of<OperationUpdate>: {
      const OperationStatus& status = event.as<OperationUpdate>().status;
      // Log only operations that come from a framework and have no id. An operator's operation has
      // no framework, and the operator gets the result in the response to the call.
      if (!status.operation.empty() || !status.framework.valid()) return;
      if (status.state == OperationState::Finished || status.state == OperationState::Pending)
        return;
      return RefusedOperations(log_, master_).log(status);
    }
    case kind_of<TaskEnded>: {
      if (!log_.is_enabled(LogLevel::Debug)) return;
      const auto& end = event.as<TaskEnded>();
      return log_.write(LogLevel::Debug, "task_ended",
                        {{"framework", to_string(end.framework)},
                         {"task", end.task.str()},
                         {"state", std::string(to_string(end.state))},
                         {"message", end.message.str()}});
    }
    default:
      return;
  }
}

void EngineObserver::log_session_end(const SessionClosed& report) {
  const auto peer = peers_.find(report.session);
  if (peer != peers_.end()) {
    const auto& [kind, id] = peer->second;
    log_.write(LogLevel::Info, std::string(kind) + "_disconnected", {{kind, id}});
    peers_.erase(peer);
  } else if (masters_.erase(report.session) > 0) {
    log_.write(LogLevel::Warning, "master_lost", {});
  }
}

void EngineObserver::log_message(SessionId session, const Body& message) {
  switch (message.kind()) {
    case kind_of<AgentRegistered>: {
      const AgentId id = message.as<AgentRegistered>().agent;
      const AgentInfo& info = *master_.agents()[master_.agents().find(id)].info;
      peers_[session] = {"agent", to_string(id)};
      return log_.write(
          LogLevel::Info, "agent_registered",
          {{"agent", to_string(id)}, {"hostname", info.hostname.str()}, {"ip", info.ip.str()}});
    }
    case kind_of<Subscribed>: {
      const FrameworkId id = message.as<Subscribed>().framework;
      const FrameworkInfo& info = *master_.frameworks()[master_.frameworks().find(id)].info;
      const std::string name =
          known_as(id, master_.frameworks()[master_.frameworks().find(id)].info);
      peers_[session] = {"framework", name};
      return log_.write(
          LogLevel::Info, "framework_subscribed",
          {{"framework", name}, {"name", info.name.str()}, {"principal", info.principal.str()}});
    }
    case kind_of<AgentRefused>:
      return log_refusal(message.as<AgentRefused>());
    case kind_of<ShutdownAgent>:
      return log_.write(LogLevel::Warning, "agent_shut_down",
                        {{"why", message.as<ShutdownAgent>().reason.str()}});
    case kind_of<FrameworkError>:
      return log_.write(LogLevel::Warning, "framework_refused",
                        {{"why", message.as<FrameworkError>().message.str()}});
    default:
      return;
  }
}

// Logs that an agent was refused. The agent keeps retrying, so a repeated reason is logged only
// once.
void EngineObserver::log_refusal(const AgentRefused& refusal) {
  if (std::exchange(latest_refusal_, refusal.reason) == refusal.reason) return;
  log_.write(LogLevel::Warning, "agent_refused", {{"why", refusal.reason.str()}});
}

// Logs a record that the master writes to the registry. The line is written before the record is
// durable. If the record cannot be stored, the master resigns.
void EngineObserver::log_record(const Record& record) {
  const auto log_agent = [&](LogLevel level, std::string_view event, AgentId id) {
    log_.write(level, event, {{"agent", to_string(id)}});
  };
  if (const auto* const lost = std::get_if<AgentUnreachable>(&record)) {
    log_agent(LogLevel::Warning, "agent_unreachable", lost->agent);
  } else if (const auto* const gone = std::get_if<AgentGone>(&record)) {
    log_agent(LogLevel::Warning, "agent_gone", gone->agent);
  } else if (const auto* const draining = std::get_if<AgentDraining>(&record)) {
    log_agent(LogLevel::Info, "agent_draining", draining->agent);
  } else if (const auto* const drained = std::get_if<AgentDrained>(&record)) {
    log_agent(LogLevel::Info, "agent_drained", drained->agent);
  } else if (const auto* const removed = std::get_if<FrameworkRemoved>(&record)) {
    const FrameworkId id = removed->framework;
    const std::string name = known_as(id, master_.registry().framework(id));
    log_.write(LogLevel::Info, "framework_removed", {{"framework", name}});
  }
}

}  // namespace meseta
