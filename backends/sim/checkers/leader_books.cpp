#include "backends/sim/checkers/leader_books.hpp"

#include <utility>
#include <variant>

namespace meseta {

namespace {

Resources total_of(const RegisterAgent& message) {
  if (!message.total.empty() || !message.info) return message.total;
  return message.info->resources;
}

// Changes the state of a preempted task from Killed to Gone. This is needed because an agent of an
// earlier release reports a preempted task as killed.
void correct_victim(LeaderBooks::Task& task) {
  if (!task.preempted) return;
  if (task.latest == TaskState::Killed) task.latest = TaskState::Gone;
  if (task.told == TaskState::Killed) task.told = TaskState::Gone;
}

}  // namespace

FrameworkId LeaderBooks::framework(SessionId session) const {
  const auto found = framework_sessions_.find(session);
  return found == framework_sessions_.end() ? FrameworkId{} : found->second;
}

Ref<FrameworkInfo> LeaderBooks::info(FrameworkId framework) const {
  const auto found = frameworks_.find(framework);
  return found == frameworks_.end() ? Ref<FrameworkInfo>{} : found->second;
}

bool LeaderBooks::limited(FrameworkId framework) const {
  const Ref<FrameworkInfo> known = info(framework);
  const RateLimits& limits = rate_limits_ ? *rate_limits_ : first_limits_;
  for (const RateLimit& own : limits.limits) {
    if (known && own.principal == known->principal) return own.interval.has_value();
  }
  return limits.aggregate_default_interval.has_value();
}

void LeaderBooks::drop_tasks(AgentId agent) {
  std::erase_if(tasks_, [&](const auto& task) { return task.second.agent == agent; });
}

// Updates the books with a registry record that has become durable.
void LeaderBooks::apply(const Record& record) {
  if (const auto* admitted = std::get_if<AgentAdmitted>(&record)) {
    Agent& agent = agents_[admitted->agent];
    agent.standing = agent.accounted ? Standing::Registered : Standing::Awaited;
  } else if (const auto* reachable = std::get_if<AgentReachable>(&record)) {
    Agent& agent = agents_[reachable->agent];
    agent.standing = agent.accounted ? Standing::Registered : Standing::Awaited;
  } else if (const auto* lost = std::get_if<AgentUnreachable>(&record)) {
    agents_[lost->agent] = {.standing =
                                lost->shut_down ? Standing::ShutDown : Standing::Unreachable};
    drop_tasks(lost->agent);
  } else if (const auto* gone = std::get_if<AgentGone>(&record)) {
    agents_[gone->agent] = {.standing = Standing::Gone};
    drop_tasks(gone->agent);
  } else if (const auto* forgotten = std::get_if<AgentForgotten>(&record)) {
    agents_.erase(forgotten->agent);
  } else if (const auto* removed = std::get_if<FrameworkRemoved>(&record)) {
    removed_.insert(removed->framework);
    frameworks_.erase(removed->framework);
    std::erase_if(tasks_,
                  [&](const auto& task) { return task.first.framework == removed->framework; });
  } else if (const auto* subscribed = std::get_if<FrameworkAdmitted>(&record)) {
    frameworks_[subscribed->framework] = subscribed->info;
  } else if (const auto* quotas = std::get_if<QuotasUpdated>(&record)) {
    for (const QuotaConfig& quota : quotas->configs) quotas_[quota.role] = quota;
  } else if (const auto* limits = std::get_if<RateLimitsUpdated>(&record)) {
    rate_limits_ = limits->limits;
  }
}

// Updates the books with a registry record that the leader is writing, but that is not durable yet.
void LeaderBooks::stage(const Record& record) {
  if (const auto* admitted = std::get_if<AgentAdmitted>(&record)) {
    const auto [agent, fresh] = agents_.try_emplace(admitted->agent);
    agent->second.standing = fresh ? Standing::Admitting : Standing::Awaited;
  } else if (const auto* reachable = std::get_if<AgentReachable>(&record)) {
    agents_[reachable->agent].standing = Standing::Awaited;
  } else if (const auto* lost = std::get_if<AgentUnreachable>(&record)) {
    agents_[lost->agent].standing = Standing::Awaited;
  } else if (const auto* forgotten = std::get_if<AgentForgotten>(&record)) {
    agents_[forgotten->agent].standing = Standing::Awaited;
  } else if (const auto* subscribed = std::get_if<FrameworkAdmitted>(&record)) {
    frameworks_.try_emplace(subscribed->framework, subscribed->info);
  }
}

void LeaderBooks::on_input(std::uint64_t stored) {
  while (!staged_.empty() && staged_.begin()->first <= stored) {
    apply(*staged_.extract(staged_.begin()).mapped());
  }
}

void LeaderBooks::on_input(const Update& message, SessionId session) {
  const StatusUpdate& status = message.status;
  const auto sender = agent_sessions_.find(session);
  const auto task = tasks_.find({status.framework, status.task});
  if (sender == agent_sessions_.end() || task == tasks_.end()) return;
  if (task->second.agent != sender->second || status.agent != sender->second) return;
  task->second.told = status.state;
  task->second.uuid = status.uuid;
  if (!is_terminal(task->second.latest)) task->second.latest = status.latest_state;
  correct_victim(task->second);
  if (!status.uuid.valid() && is_terminal(status.state)) tasks_.erase(task);
}

void LeaderBooks::convert(const ApplyOperation& operation, SessionId session) {
  const auto agent = agent_sessions_.find(session);
  if (agent == agent_sessions_.end()) return;
  agents_[agent->second].total.subtract_saturating(operation.from);
  operations_[operation.uuid] = {agent->second, operation.from};
}

void LeaderBooks::on_input(const OperationStatus& outcome, SessionId session) {
  const auto operation = operations_.find(outcome.uuid);
  const auto agent = agent_sessions_.find(session);
  if (operation == operations_.end() || agent == agent_sessions_.end()) return;
  if (outcome.state == OperationState::Pending || operation->second.agent != agent->second) return;
  const bool done = outcome.state == OperationState::Finished;
  agents_[agent->second].total += done ? outcome.converted : operation->second.from;
  operations_.erase(operation);
}

// Handles an acknowledgement that the leader forwards to an agent. If it acknowledges the task's
// terminal update, the task is removed from the books.
void LeaderBooks::on_acknowledged(const AckForward& ack, SessionId session) {
  const auto task = tasks_.find({ack.framework, ack.task});
  if (task == tasks_.end() || agents_[task->second.agent].session != session) return;
  if (task->second.uuid == ack.uuid && is_terminal(task->second.told)) tasks_.erase(task);
}

void LeaderBooks::close(SessionId session) {
  const auto agent = agent_sessions_.find(session);
  if (agent != agent_sessions_.end()) {
    agents_[agent->second].session = {};
    agent_sessions_.erase(agent);
  }
  framework_sessions_.erase(session);
  registrations_.erase(session);
  std::erase_if(offers_, [&](const auto& offer) { return offer.second.session == session; });
}

void LeaderBooks::remove_offers(const std::vector<OfferId>& offers, SessionId session) {
  for (const OfferId id : offers) {
    const auto offer = offers_.find(id);
    if (offer != offers_.end() && offer->second.session == session) offers_.erase(offer);
  }
}

void LeaderBooks::on_input(const Event& event) {
  const Body& body = event.body;
  if (body.is<Stored>()) on_input(body.as<Stored>().ticket);
  if (body.is<SessionClosed>()) close(body.as<SessionClosed>().session);
  if (body.is<RegisterAgent>()) {
    const auto& message = body.as<RegisterAgent>();
    registrations_[event.session].tasks = message.tasks;
    registrations_[event.session].total = total_of(message);
    registrations_[event.session].preempted = message.preempted;
  }
  if (body.is<OperationUpdate>()) on_input(body.as<OperationUpdate>().status, event.session);
  if (body.is<Subscribe>()) registrations_[event.session].info = body.as<Subscribe>().info;
  if (body.is<Update>()) on_input(body.as<Update>(), event.session);
  if (body.is<Accept>()) remove_offers(body.as<Accept>().offers, event.session);
  if (body.is<Decline>()) remove_offers(body.as<Decline>().offers, event.session);
}

// Marks the agent as registered, and adds the tasks from its RegisterAgent message.
void LeaderBooks::admit_agent(AgentId id, SessionId session) {
  const auto greeting = registrations_.find(session);
  const bool again = !agent_sessions_.insert({session, id}).second;
  Agent& agent = agents_[id];
  agent.standing = Standing::Registered;
  agent.accounted = true;
  agent.session = session;
  if (again || greeting == registrations_.end()) return;
  agent.total = greeting->second.total;
  std::erase_if(operations_, [&](const auto& one) { return one.second.agent == id; });
  std::set<TaskId> running;
  for (const RegisterAgent::Running& task : greeting->second.tasks) {
    const TaskId name{task.framework, task.task->name};
    if (!frameworks_.contains(task.framework)) continue;
    if (is_terminal(task.state) && !task.status_uuid.valid()) continue;
    const auto [known, fresh] = tasks_.try_emplace(name);
    if (!fresh && known->second.agent != id) continue;
    running.insert(name);
    if (fresh) known->second = {id, task.task, task.state, task.state, {}};
    // If an update is waiting for its acknowledgement, that update counts as the last one reported.
    if (task.status_uuid.valid()) {
      known->second.told = task.status_state;
      known->second.uuid = task.status_uuid;
    }
    if (!is_terminal(known->second.latest)) {
      known->second.latest = task.state;
      if (!known->second.uuid.valid()) known->second.told = task.state;
    }
    correct_victim(known->second);
  }
  for (const PreemptedTask& victim : greeting->second.preempted) {
    const TaskId name{victim.framework, victim.task};
    if (!victim.ended && running.contains(name)) tasks_.at(name).preempted = true;
  }
  // Terminal tasks that the agent does not list are removed. Other unlisted tasks stay, because the
  // master asks the agent about them.
  std::erase_if(tasks_, [&](const auto& task) {
    return task.second.agent == id && is_terminal(task.second.latest) &&
           !running.contains(task.first);
  });
  registrations_.erase(greeting);
}

void LeaderBooks::launch(FrameworkId framework, const Ref<TaskInfo>& task) {
  tasks_.try_emplace({framework, task->name}, Task{.agent = task->agent, .info = task});
}

void LeaderBooks::on_output(const Want& want) {
  if (want.verb == Want::Verb::Close) return close(want.session);
  if (want.verb == Want::Verb::Persist) {
    staged_[want.owner] = want.record;
    return stage(*want.record);
  }
  if (want.verb != Want::Verb::Send) return;
  const Body& body = want.body;
  if (body.is<AgentRegistered>()) {
    admit_agent(body.as<AgentRegistered>().agent, want.session);
  } else if (body.is<Subscribed>()) {
    const FrameworkId id = body.as<Subscribed>().framework;
    framework_sessions_[want.session] = id;
    const auto greeting = registrations_.find(want.session);
    if (greeting != registrations_.end()) frameworks_[id] = greeting->second.info;
  } else if (body.is<Offers>()) {
    for (const Offer& offer : body.as<Offers>().offers) {
      // Offer ids increase, so the new offer belongs at the end of the map.
      offers_.insert_or_assign(offers_.end(), offer.id,
                               Offered{want.session, offer.role, offer.resources});
    }
  } else if (body.is<Rescind>()) {
    for (const OfferId id : body.as<Rescind>().offers) offers_.erase(id);
  } else if (body.is<ApplyOperation>()) {
    convert(body.as<ApplyOperation>(), want.session);
  } else if (body.is<AckForward>()) {
    on_acknowledged(body.as<AckForward>(), want.session);
  } else if (body.is<KillTask>() && body.as<KillTask>().preemption) {
    const auto task = tasks_.find({body.as<KillTask>().framework, body.as<KillTask>().task});
    if (task != tasks_.end()) task->second.preempted = true;
  } else if (body.is<RunTask>()) {
    launch(body.as<RunTask>().framework, body.as<RunTask>().task);
  } else if (body.is<RunTaskGroup>()) {
    const auto& group = body.as<RunTaskGroup>();
    for (const Ref<TaskInfo>& task : group.tasks) launch(group.framework, task);
  }
}

void LeaderBooks::begin(const Elected& elected, NodeId leader) {
  leader_ = leader;
  epoch_ = elected.epoch;
  staged_.clear();
  quotas_.clear();
  rate_limits_.reset();
  agents_.clear();
  tasks_.clear();
  offers_.clear();
  operations_.clear();
  registrations_.clear();
  agent_sessions_.clear();
  framework_sessions_.clear();
  frameworks_.clear();
  removed_.clear();
  for (const Record& record : elected.records) apply(record);
}

EventFilter LeaderBooks::watched() const {
  return EventFilter::heard<Elected, Stored, SessionClosed, RegisterAgent, OperationUpdate,
                            Subscribe, Update, Accept, Decline>() |
         EventFilter::sent<AgentRegistered, Subscribed, Offers, Rescind, ApplyOperation, AckForward,
                           RunTask, RunTaskGroup, KillTask>() |
         EventFilter::wanted(Want::Verb::Close) | EventFilter::wanted(Want::Verb::Persist);
}

void LeaderBooks::handled(const Handled& what, std::span<const Want> wants, Time) {
  const Body& body = what.event.body;
  if (body.is<Elected>() && body.as<Elected>().epoch > epoch_) {
    begin(body.as<Elected>(), what.target);
  }
  if (what.target != leader_) return;
  on_input(what.event);
  for (const Want& want : wants) on_output(want);
}

}  // namespace meseta
