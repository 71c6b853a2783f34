#include "backends/linux/endpoints/scheduler_endpoint.hpp"

#include <optional>
#include <utility>
#include <variant>

#include "api/fields/older_agents.hpp"
#include "api/preemption_notice.hpp"
#include "api/record_io.hpp"
#include "api/status_executor.hpp"
#include "backends/linux/endpoints/namespace_mark.hpp"
#include "backends/linux/hooks/task_hooks.hpp"
#include "backends/linux/log/refused_operations.hpp"
#include "backends/linux/net/media_types.hpp"
#include "backends/linux/os/owner.hpp"
#include "backends/linux/os/secret.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/validation.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

// The master has not yet authorized the framework, which must learn nothing of others' roles.
void add_preemption_notice(const Master& master, const FrameworkInfo& info, HttpHeaders& headers) {
  if (!master.options().preemption.enabled) return;
  headers.emplace_back(api::PreemptionNotice::kEnabledHeader, "true");
  if (info.roles.size() != 1 || master.allocator() == nullptr) return;
  const Text& role = info.roles.front();
  if (!validate_role(role.view())) return;
  Subject subject;
  if (!info.principal.empty()) subject.principal = info.principal;
  if (!master.authorizer().permits(subject, Action::RegisterFrameworks, {.value = role})) return;
  headers.emplace_back(api::PreemptionNotice::kPriorityMaxHeader,
                       std::to_string(master.allocator()->quotas().priorities(role).highest));
}

}  // namespace

template <class Message>
Body SchedulerEndpoint::body(Message message) {
  return reactor_.loop().dispatcher().bodies().make(std::move(message));
}

template <class Message>
void SchedulerEndpoint::deliver(SessionId session, Message message) {
  router_.deliver(session, body(std::move(message)));
  reactor_.turn();
}

// The stream of a framework, and its session.
class SchedulerEndpoint::Subscription final : public RemoteSession {
 public:
  Subscription(SchedulerEndpoint& endpoint, std::string id, std::shared_ptr<HttpStream> stream,
               api::EventFormat format, Ref<FrameworkInfo> info)
      : endpoint_(endpoint),
        id_(std::move(id)),
        info_(std::move(info)),
        stream_(std::move(stream)) {
    subscriber_.format = format;
    subscriber_.master = &endpoint.address_;
    subscriber_.info = info_;
    subscriber_.foreign_agents = &foreign_agents;
    subscriber_.describe = &endpoint.describe_;
    subscriber_.heartbeat_interval = endpoint.heartbeat_interval_;
  }
  ~Subscription() override {
    const auto latest = endpoint_.latest_.find(framework());
    if (latest != endpoint_.latest_.end() && latest->second == this) {
      endpoint_.latest_.erase(latest);
    }
  }
  Subscription(const Subscription&) = delete;
  Subscription& operator=(const Subscription&) = delete;

  // UPDATE_FRAMEWORK: the exchange is answered after the master's reply.
  void update(Ref<FrameworkInfo> info, api::EventFormat format,
              std::shared_ptr<HttpExchange> exchange) {
    format.encoding = subscriber_.format.encoding;
    update_ = {std::move(info), format, std::move(exchange)};
  }
  [[nodiscard]] bool updating() const { return update_.has_value(); }

  void send(const Body& message) override {
    if (message.is<Subscribed>() && update_) return updated();
    if (message.is<Subscribed>()) {
      subscriber_.framework = message.as<Subscribed>().framework;
      endpoint_.latest_[framework()] = this;
    }
    if (message.is<UpdateForward>()) return send_update(message.as<UpdateForward>().status);
    write_events(message);
    // Some clients process a record only when the next one arrives.
    if (message.is<Subscribed>()) send_heartbeat();
  }
  void closed() override { stream_->close(); }

  void send_heartbeat() {
    if (subscriber_.framework.valid()) write(api::write_heartbeat(subscriber_.format.encoding));
  }

  [[nodiscard]] const std::string& id() const { return id_; }  // Of the stream.
  [[nodiscard]] FrameworkId framework() const { return subscriber_.framework; }
  [[nodiscard]] const FrameworkInfo& info() const { return *info_; }
  [[nodiscard]] const Ref<FrameworkInfo>& shared_info() const { return info_; }

  SessionId session;
  api::ForeignAgentIds foreign_agents;

 private:
  struct Update {
    Ref<FrameworkInfo> info;
    api::EventFormat format;
    std::shared_ptr<HttpExchange> exchange;
  };

  void write_events(const Body& message) {
    for (const std::string& event : api::write_scheduler_events(message, subscriber_)) write(event);
  }

  // A framework that does not understand TASK_KILLING gets it only from its own executors.
  void send_update(StatusUpdate status) {
    const bool its_own = status.details && status.details->said.valid();
    if (status.state == TaskState::Killing && !subscriber_.format.killing && !its_own) {
      if (status.uuid.valid()) {
        return endpoint_.deliver(session, Ack{status.agent, status.task, status.uuid});
      }
      status.state = TaskState::Running;  // The answer to RECONCILE.
    }
    if (const Ref<TaskInfo> task = endpoint_.find_task(framework(), status.task)) {
      status = api::with_executor(std::move(status), *task);
    }
    write_events(endpoint_.body(UpdateForward{std::move(status)}));
  }

  void write(const std::string& record) { stream_->write(api::with_size_line(record)); }

  void updated() {
    const Update update = *std::exchange(update_, std::nullopt);
    info_ = update.info;
    subscriber_.format = update.format;
    update.exchange->answer({});
  }

  SchedulerEndpoint& endpoint_;
  std::string id_;
  Ref<FrameworkInfo> info_;
  std::shared_ptr<HttpStream> stream_;
  api::Subscriber subscriber_;
  std::optional<Update> update_;  // Until the master has replied.
};

SchedulerEndpoint::SchedulerEndpoint(Reactor& reactor, SessionRouter& router, EventLog& log,
                                     const AgentEndpoint& agents, const Master& master, NodeId node,
                                     api::MasterAddress address, Login login,
                                     Duration heartbeat_interval,
                                     std::function<std::uint32_t(AgentId)> agent_number, Hook* hook)
    : reactor_(reactor),
      router_(router),
      log_(log),
      agents_(agents),
      master_(master),
      node_(node),
      address_(std::move(address)),
      agent_number_(std::move(agent_number)),
      describe_(
          [this](FrameworkId framework, AgentId agent) { return describe(framework, agent); }),
      login_(std::move(login)),
      heartbeat_interval_(heartbeat_interval),
      hook_(hook) {
  send_heartbeats();
}

SchedulerEndpoint::~SchedulerEndpoint() = default;

api::OfferedAgent SchedulerEndpoint::describe(FrameworkId framework, AgentId agent) const {
  api::OfferedAgent all;
  if (agent_number_) all.number = agent_number_(agent);
  const Slot owner = master_.frameworks().find(framework);
  const Slot host = master_.agents().find(agent);
  if (owner == kNoSlot || host == kNoSlot) return all;
  const ExecutorTable& executors = master_.executor_table();
  for_each<&ExecutorRecord::of_agent>(executors, master_.agents()[host].executors, [&](Slot slot) {
    const ExecutorRecord& executor = executors[slot];
    if (executor.framework == owner && executor.info) all.executors.push_back(executor.info->name);
  });
  return all;
}

void SchedulerEndpoint::send_heartbeats() {
  for (const auto& [id, subscription] : subscriptions_) {
    if (master_.leading()) {
      subscription->send_heartbeat();
    } else {  // It subscribed while the master was being deposed, and would get no answer.
      subscription->closed();
    }
  }
  reactor_.after(heartbeat_interval_, [this] { send_heartbeats(); });
}

SchedulerEndpoint::Subscription* SchedulerEndpoint::find(FrameworkId framework) const {
  const auto caller = latest_.find(framework);
  return caller == latest_.end() ? nullptr : caller->second;
}

Ref<TaskInfo> SchedulerEndpoint::find_task(FrameworkId framework, const Text& name) const {
  const Slot owner = master_.frameworks().find(framework);
  const Slot task = owner == kNoSlot ? kNoSlot : master_.task_table().find(owner, name);
  return task == kNoSlot ? nullptr : master_.task_table()[task].info;
}

std::optional<HttpResponse> SchedulerEndpoint::refusal(const HttpRequest& head) const {
  const Login::Identity identity = login_.authenticate(head);
  return identity ? std::nullopt : std::optional(identity.error());
}

void SchedulerEndpoint::handle(const HttpRequest& request,
                               const std::shared_ptr<HttpExchange>& exchange) {
  HttpResponse response = respond(request, exchange, std::nullopt);
  if (response.status != 200) exchange->answer(std::move(response));
}

void SchedulerEndpoint::handle_namespace(const HttpRequest& request,
                                         const std::shared_ptr<HttpExchange>& exchange,
                                         Duration drain_delay) {
  HttpResponse response = respond(request, exchange, drain_delay);
  if (response.status != 200) exchange->answer(std::move(response));
}

bool SchedulerEndpoint::tear_down(FrameworkId framework) {
  struct Unheard final : RemoteSession {
    void send(const Body& /*message*/) override {}
    void closed() override {}
  };
  const Slot slot = master_.frameworks().find(framework);
  if (slot == kNoSlot) return true;
  const FrameworkRecord& record = master_.frameworks()[slot];
  if (record.state != FrameworkState::Disconnected) return false;
  Unheard unheard;
  const SessionId session = router_.accept(unheard, node_);
  deliver(session, Subscribe{record.id, record.info, record.info->roles});
  deliver(session, Teardown{});
  router_.end_session(session);
  return true;
}

HttpResponse SchedulerEndpoint::check_origin(Subscribe& call,
                                             std::optional<Duration> drain_delay) const {
  if (drain_delay) {
    FrameworkInfo info = *call.info;
    info.drain_delay = *drain_delay;
    call.info = make_ref(std::move(info));
    return {};
  }
  const Slot slot = call.framework.valid() ? master_.frameworks().find(call.framework) : kNoSlot;
  if (slot != kNoSlot && is_namespace(master_.frameworks()[slot].next)) {
    return refused(
        403, "The framework is a namespace, which only the master runs; see `meseta ps --master`");
  }
  if (!is_namespace(call.info)) return {};
  return refused(
      400, "framework_info.failover_timeout: this value marks namespaces; expected any other");
}

// Status 200: the exchange has become a stream or is answered later, so this answer is not sent.
HttpResponse SchedulerEndpoint::respond(const HttpRequest& request,
                                        const std::shared_ptr<HttpExchange>& exchange,
                                        std::optional<Duration> drain_delay) {
  if (request.method != "POST") return wrong_method(request, "POST");
  const Login::Identity identity = drain_delay ? Login::Identity() : login_.authenticate(request);
  if (!identity) return identity.error();
  const std::optional<std::string>& principal = *identity;
  const auto encoding = encoding_of(request);
  if (!encoding) return encoding.error();
  auto call = api::read_scheduler_call(request.body, *encoding, [this](FrameworkId framework) {
    const Subscription* const caller = find(framework);
    if (caller == nullptr) return api::TaskDefaults();
    const FrameworkInfo& info = caller->info();
    return api::TaskDefaults{.user = info.user,
                             .role = info.roles.size() == 1 ? info.roles.front() : Text()};
  });
  if (!call) return refused(400, call.error().message);
  const std::string_view stream_id = request.header("Mesos-Stream-Id");
  auto* const subscription = std::get_if<Subscribe>(&call->content);
  if (subscription != nullptr && !set_principal(*subscription, principal)) {
    return refused(400, "framework_info.principal: differs from the authenticated principal '" +
                            *principal + "'");
  }
  if (subscription != nullptr) {
    if (HttpResponse origin = check_origin(*subscription, drain_delay); origin.status != 200)
      return origin;
  }
  if (subscription == nullptr || call->is_update) {
    const auto caller = caller_of(call->framework, stream_id, principal);
    if (!caller) return caller.error();
    if (call->is_update) return update(*std::move(call), **caller, exchange);
    return handle_call(*std::move(call), **caller);
  }
  const auto answer = accepted(request.header_list("Accept"));
  if (!answer)
    return refused(406,
                   "The Accept header allows neither application/json nor application/x-protobuf");
  if (!stream_id.empty()) return refused(400, "SUBSCRIBE must not have the header Mesos-Stream-Id");
  // The request can be old, and another process of the framework may have subscribed since then.
  if (exchange->disconnected()) return refused(400, "The client has disconnected");
  call->format.encoding = *answer;
  subscribe(*std::move(call), exchange);
  return {};
}

bool SchedulerEndpoint::set_principal(Subscribe& call,
                                      const std::optional<std::string>& principal) {
  FrameworkInfo info = *call.info;
  // Its tasks would run as the user of the agents, so the ACLs are checked for that user.
  if (info.user.empty()) info.user = Text(own_user());
  if (principal && info.principal.empty()) info.principal = Text(*principal);
  if (principal && info.principal.view() != *principal) return false;
  call.info = make_ref(std::move(info));
  return true;
}

void SchedulerEndpoint::subscribe(api::SchedulerCall call,
                                  const std::shared_ptr<HttpExchange>& exchange) {
  auto& subscribe = std::get<Subscribe>(call.content);
  const std::string id = new_secret();
  HttpHeaders headers{{"Content-Type", std::string(media_type(call.format.encoding))},
                      {"Mesos-Stream-Id", id}};
  add_preemption_notice(master_, *subscribe.info, headers);
  const std::shared_ptr<HttpStream> stream = exchange->stream({.headers = std::move(headers)});
  Subscription& subscription = *(subscriptions_[id] = std::make_unique<Subscription>(
                                     *this, id, stream, call.format, subscribe.info));
  const SessionId session = subscription.session = router_.accept(subscription, node_);
  stream->on_closed([this, id, session] {
    router_.end_session(session);
    subscriptions_.erase(id);
    reactor_.turn();
  });
  deliver(session, std::move(subscribe));
}

tl::expected<SchedulerEndpoint::Subscription*, HttpResponse> SchedulerEndpoint::caller_of(
    FrameworkId framework, std::string_view stream_id,
    const std::optional<std::string>& principal) const {
  const auto refusal = [](unsigned status, const char* why) {
    return tl::unexpected(refused(status, why));
  };
  Subscription* const caller = framework.valid() ? find(framework) : nullptr;
  if (caller == nullptr) {
    const bool known = framework.valid() && master_.registry().framework(framework);
    return known ? refusal(403, "The framework is not subscribed")
                 : refusal(400, "Unknown framework");
  }
  if (principal && caller->info().principal.view() != *principal) {
    return refusal(400, "The framework belongs to another principal");
  }
  if (stream_id.empty()) return refusal(400, "The header Mesos-Stream-Id is missing");
  if (stream_id != caller->id()) {
    return refusal(400, "The Mesos-Stream-Id does not match the framework's current stream");
  }
  return caller;
}

HttpResponse SchedulerEndpoint::handle_call(api::SchedulerCall call, Subscription& caller) {
  if (auto* const request = std::get_if<RequestOffers>(&call.content)) {
    const FrameworkInfo& info = caller.info();
    if (request->demand.role.empty() && info.roles.size() == 1)
      request->demand.role = info.roles[0];
    const auto valid = master::validate_request(request->demand, info, master_.options());
    if (!valid) return refused(400, "request.demand." + valid.error().message);
  }
  if (auto* const accept = std::get_if<Accept>(&call.content)) {
    if (hook_ != nullptr) decorate_tasks(*hook_, call.framework, caller.shared_info(), *accept);
    if (agents_.has_older()) {
      api::fields::refuse_for_older_agents([this](AgentId id) { return agents_.is_older(id); },
                                           accept->operations);
    }
  }
  for (const std::string& agent : call.foreign_agents) caller.foreign_agents.add(agent);
  // A placeholder for the agent must not keep a task alive.
  if (auto* const kill = std::get_if<Kill>(&call.content);
      kill != nullptr && !call.foreign_agents.empty() && find_task(call.framework, kill->task)) {
    kill->agent = {};
  }
  RefusedOperations unanswered(log_, master_);
  for (OperationStatus& status : call.refused) {
    status.framework = call.framework;
    if (status.operation.empty()) {
      unanswered.log(status);
    } else {
      caller.send(body(OperationUpdateForward{std::move(status)}));
    }
  }
  std::visit(
      [&]<class Content>(Content& content) {
        if constexpr (!std::is_same_v<Content, api::NoEffect>) {
          deliver(caller.session, std::move(content));
        }
      },
      call.content);
  return {.status = 202};
}

HttpResponse SchedulerEndpoint::check_update(const Subscribe& update) const {
  const Ref<FrameworkInfo> known = master_.registry().framework(update.framework);
  const FrameworkInfo& info = *update.info;
  if (!known) return refused(400, "Unknown framework");
  if (info.principal != known->principal || info.user != known->user ||
      info.checkpoint != known->checkpoint) {
    return refused(400, "The principal, user and checkpoint of a framework cannot be changed");
  }
  if (auto valid = master::validate_subscription(update, master_.options()); !valid) {
    return refused(400, valid.error().message);
  }
  Subject subject;
  if (!info.principal.empty()) subject.principal = info.principal;
  const Approver approver = master_.authorizer().approver(subject, Action::RegisterFrameworks);
  for (const Text& role : info.roles) {
    if (approver.permits({.value = role, .container = {}})) continue;
    return refused(403, "Not authorized to use role '" + role.str() + "'");
  }
  return {};
}

HttpResponse SchedulerEndpoint::update(api::SchedulerCall call, Subscription& caller,
                                       const std::shared_ptr<HttpExchange>& exchange) {
  if (caller.updating()) return refused(503, "Another update of the framework is in progress");
  auto& subscribe = std::get<Subscribe>(call.content);
  if (HttpResponse answer = check_update(subscribe); answer.status != 200) return answer;
  caller.update(subscribe.info, call.format, exchange);
  deliver(caller.session, std::move(subscribe));
  return {};
}

}  // namespace meseta
