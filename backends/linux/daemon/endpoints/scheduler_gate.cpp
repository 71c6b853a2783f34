#include "backends/linux/daemon/endpoints/scheduler_gate.hpp"

#include <variant>

#include "api/error_texts.hpp"
#include "api/fields/older_agents.hpp"
#include "api/status_executor.hpp"
#include "backends/linux/accounts/account_policy.hpp"
#include "backends/linux/accounts/task_limits.hpp"
#include "backends/linux/accounts/teams.hpp"
#include "backends/linux/containers/hooks/task_hooks.hpp"
#include "backends/linux/daemon/endpoints/event_backlog.hpp"
#include "backends/linux/daemon/endpoints/namespace_mark.hpp"
#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "backends/linux/daemon/log/refused_operations.hpp"
#include "backends/linux/io/os/owner.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/validation.hpp"

namespace meseta {

SchedulerGate::SchedulerGate(Options options)
    : options_(std::move(options)), describe_([this](FrameworkId framework, AgentId agent) {
        return describe(framework, agent);
      }) {}

const FrameworkRecord* SchedulerGate::find(FrameworkId framework) const {
  const FrameworkTable& all = options_.master.frameworks();
  const Slot slot = framework.valid() ? all.find(framework) : kNoSlot;
  return slot == kNoSlot ? nullptr : &all[slot];
}

bool SchedulerGate::has_scheduler(FrameworkId framework) const {
  const FrameworkRecord* const record = find(framework);
  return record != nullptr && record->served() && sessions_.contains(record->session);
}

api::OfferedAgent SchedulerGate::describe(FrameworkId framework, AgentId agent) const {
  api::OfferedAgent all;
  if (options_.agent_number) all.number = options_.agent_number(agent);
  const Slot owner = options_.master.frameworks().find(framework);
  const Slot host = options_.master.agents().find(agent);
  if (owner == kNoSlot || host == kNoSlot) return all;
  const ExecutorTable& executors = options_.master.executor_table();
  for_each<&ExecutorRecord::of_agent>(executors, options_.master.agents()[host].executors,
                                      [&](Slot slot) {
                                        const ExecutorRecord& executor = executors[slot];
                                        if (executor.framework == owner && executor.info)
                                          all.executors.push_back(executor.info->name);
                                      });
  return all;
}

Ref<TaskInfo> SchedulerGate::find_task(FrameworkId framework, const Text& name) const {
  const Slot owner = options_.master.frameworks().find(framework);
  const Slot task = owner == kNoSlot ? kNoSlot : options_.master.task_table().find(owner, name);
  return task == kNoSlot ? nullptr : options_.master.task_table()[task].info;
}

bool SchedulerGate::set_principal(Subscribe& call, const std::optional<std::string>& principal) {
  FrameworkInfo info = *call.info;
  // The tasks of a framework that names no user would run as the agents' user. Fill in the user of
  // this process, so that the ACLs are checked for that user.
  if (info.user.empty()) info.user = Text(own_user());
  if (principal && info.principal.empty()) info.principal = Text(*principal);
  if (principal && info.principal.view() != *principal) return false;
  call.info = make_ref(std::move(info));
  return true;
}

std::optional<SchedulerGate::Rejection> SchedulerGate::check_origin(const Subscribe& call) const {
  const FrameworkRecord* const known = find(call.framework);
  if (known != nullptr && is_namespace(known->next)) {
    return Rejection{.message =
                         "This framework belongs to a namespace, and only the master can run it; "
                         "see `meseta ps --master`",
                     .forbidden = true};
  }
  if (!is_namespace(call.info)) return std::nullopt;
  return Rejection{
      "framework_info.failover_timeout: this value is reserved for namespaces; expected a "
      "different value"};
}

std::optional<SchedulerGate::Rejection> SchedulerGate::check_roles(const Subscribe& call) const {
  for (const Text& role : call.info->roles) {
    if (const auto listed = options_.roles.check(role); !listed)
      return Rejection{listed.error().message};
  }
  return std::nullopt;
}

std::optional<SchedulerGate::Rejection> SchedulerGate::check_update(const Subscribe& update) const {
  const Ref<FrameworkInfo> known = options_.master.registry().framework(update.framework);
  const FrameworkInfo& info = *update.info;
  if (!known) return Rejection{api::kUnknownFrameworkText};
  if (info.principal != known->principal || info.user != known->user ||
      info.checkpoint != known->checkpoint) {
    return Rejection{"A framework's principal, user and checkpoint setting cannot be changed"};
  }
  if (auto valid = master::validate_subscription(update, options_.master.options()); !valid) {
    return Rejection{valid.error().message};
  }
  if (auto unlisted = check_roles(update)) return unlisted;
  Subject subject;
  if (!info.principal.empty()) subject.principal = info.principal;
  const Approver approver =
      options_.master.authorizer().approver(subject, Action::RegisterFrameworks);
  for (const Text& role : info.roles) {
    if (approver.permits({.value = role, .container = {}})) continue;
    return Rejection{
        .message = std::string(api::kNotAuthorizedText) + " to use role '" + role.str() + "'",
        .forbidden = true};
  }
  return std::nullopt;
}

void SchedulerGate::tear_down(const FrameworkRecord& framework) const {
  struct Unheard final : RemoteSession {
    void send(const Body& /*message*/) override {}
    void closed() override {}
  };
  Unheard unheard;
  const SessionId session = options_.router.accept(unheard, options_.node);
  deliver(session, Subscribe{framework.id, framework.info, framework.info->roles});
  deliver(session, Teardown{});
  options_.router.end_session(session);
}

SchedulerGate::Session::Session(SchedulerGate& gate, Ref<FrameworkInfo> info,
                                api::EventFormat format)
    : gate_(gate),
      session_(gate.options_.router.accept(*this, gate.options_.node)),
      info_(std::move(info)),
      subscriber_{.framework = {},
                  .info = info_,
                  .format = format,
                  .master = &gate.options_.address,
                  .describe = &gate.describe_,
                  .heartbeat_interval = gate.options_.heartbeat_interval,
                  .foreign_agents = &foreign_agents_} {
  gate.sessions_.insert(session_);
}

SchedulerGate::Session::~Session() {
  gate_.sessions_.erase(session_);
  if (tap() != nullptr) tap()->on_ended(session_);
}

CallOutcome SchedulerGate::Session::submit_body(Body call) {
  const CallOutcome fate = tap() == nullptr ? CallOutcome::Arrives : tap()->on_call(*this, call);
  if (fate != CallOutcome::Lost) gate_.options_.router.deliver(session_, std::move(call));
  gate_.options_.reactor.schedule_turn();
  return fate;
}

std::uint32_t SchedulerGate::Session::copies(const Body& event) {
  return tap() == nullptr ? 1 : tap()->on_event(*this, event);
}

void SchedulerGate::Session::end() {
  gate_.options_.router.end_session(session_);
  gate_.options_.reactor.schedule_turn();
}

api::TaskDefaults SchedulerGate::Session::task_defaults() const {
  return {.user = info_->user, .role = info_->roles.size() == 1 ? info_->roles.front() : Text()};
}

void SchedulerGate::Session::set_info(Ref<FrameworkInfo> info, api::EventFormat format) {
  info_ = std::move(info);
  format.encoding = subscriber_.format.encoding;
  subscriber_.format = format;
}

namespace {

void limit_for_teams(const SchedulerGate::Options& with, const Ref<FrameworkInfo>& info,
                     Accept& accept) {
  const std::string_view principal = info->principal.view();
  const bool is_space = is_namespace(info);
  if (with.accounts != nullptr) {
    const auto all = with.accounts->get();
    return accounts::limit_launches(all->find(principal), *info, is_space, accept.operations);
  }
  if (with.teams == nullptr) return;
  const accounts::Account* const team =
      accounts::team_of(*with.teams, principal, is_space ? info->name.view() : "");
  if (team != nullptr) accounts::limit_launches(team, *info, is_space, accept.operations);
}

}  // namespace

Result<CallOutcome> SchedulerGate::Session::forward(api::SchedulerCall call) {
  const Options& with = gate_.options_;
  if (auto* const request = std::get_if<RequestOffers>(&call.content)) {
    if (request->demand.role.empty() && info_->roles.size() == 1)
      request->demand.role = info_->roles[0];
    const auto valid = master::validate_request(request->demand, *info_, with.master.options());
    if (!valid) return refuse("request.demand." + valid.error().message);
  }
  if (std::holds_alternative<DeclareServices>(call.content) && info_->drain_delay == Duration{})
    return refuse("request.services: only a namespace that the master runs can declare services");
  if (auto* const accept = std::get_if<Accept>(&call.content)) {
    if (with.hook != nullptr) decorate_tasks(*with.hook, call.framework, info_, *accept);
    limit_for_teams(with, info_, *accept);
    if (with.agents.has_old_release()) {
      api::fields::refuse_for_older_agents(
          [&with](AgentId id) { return with.agents.is_old_release(id); }, accept->operations);
    }
  }
  for (const std::string& agent : call.foreign_agents) foreign_agents_.add(agent);
  // A KILL call may name an agent id that no master has issued, such as a placeholder. If the
  // master knows the task, drop the agent id so that it does not prevent the kill.
  if (auto* const kill = std::get_if<Kill>(&call.content);
      kill != nullptr && !call.foreign_agents.empty() &&
      gate_.find_task(call.framework, kill->task)) {
    kill->agent = {};
  }
  RefusedOperations unanswered(with.log, with.master);
  for (OperationStatus& status : call.refused) {
    status.framework = call.framework;
    if (status.operation.empty()) {
      unanswered.log(status);
    } else {
      send(gate_.body(OperationUpdateForward{std::move(status)}));
    }
  }
  return std::visit(
      [&]<class Content>(Content& content) {
        if constexpr (std::is_same_v<Content, api::NoEffect>) {
          return CallOutcome::Arrives;
        } else {
          return submit(std::move(content));
        }
      },
      call.content);
}

// When a framework with many tasks reconciles, the answers are queued in the backlog and written
// between the turns of the event loop. Later events queue behind them to keep the order. The
// backlog is not used if there is a tap, which must see each event when it happens.
void SchedulerGate::Session::send(const Body& message) {
  constexpr std::size_t kTasksAnsweredAtOnceMax = 1'000;
  const bool waits = backlog_ && !backlog_->empty();
  const bool answers = message.is<UpdateForward>() &&
                       message.as<UpdateForward>().status.reason == StatusReason::Reconciliation;
  if (!waits && (!answers || tap() != nullptr)) return send_now(message);
  const FrameworkRecord* const record = gate_.find(framework());
  const std::size_t tasks = record == nullptr ? 0 : record->tasks.size();
  if (!waits && tasks <= kTasksAnsweredAtOnceMax) return send_now(message);
  if (!message.is<FrameworkError>()) return send_later(message, tasks);
  backlog_->write_all();
  // The session may end right after this error, so the error cannot wait in the backlog.
  send_now(message);
}

// Queues the event in the backlog. Events that are still queued when the master ends the session
// are lost, as they would be if the connection broke.
void SchedulerGate::Session::send_later(const Body& message, std::size_t waiting_max) {
  if (!backlog_) {
    backlog_ = std::make_shared<EventBacklog>(gate_.options_.reactor, [this](const Body& event) {
      const FrameworkRecord* const record = gate_.find(framework());
      if (record != nullptr && record->session == session_) send_now(event);
    });
  }
  backlog_->add(message, waiting_max);
}

void SchedulerGate::Session::send_now(const Body& message) {
  if (message.is<UpdateForward>()) return send_update(message.as<UpdateForward>().status);
  if (message.is<Subscribed>() && !framework().valid()) {
    subscriber_.framework = message.as<Subscribed>().framework;
  }
  write(message);
}

void SchedulerGate::Session::send_update(StatusUpdate status) {
  const bool from_executor = status.details && status.details->said.valid();
  if (status.state == TaskState::Killing && !subscriber_.format.supports_killing &&
      !(from_executor && parses_killing())) {
    if (status.uuid.valid()) return deliver(Ack{status.agent, status.task, status.uuid});
    // An update without a uuid answers RECONCILE, so it cannot be skipped. Report the task as
    // running.
    status.state = TaskState::Running;
  }
  if (const Ref<TaskInfo> task = gate_.find_task(framework(), status.task)) {
    status = api::with_executor(std::move(status), *task);
  }
  write(gate_.body(UpdateForward{std::move(status)}));
}

}  // namespace meseta
