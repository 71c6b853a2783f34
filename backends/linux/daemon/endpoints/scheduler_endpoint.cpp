#include "backends/linux/daemon/endpoints/scheduler_endpoint.hpp"

#include <optional>
#include <utility>
#include <variant>

#include "api/error_texts.hpp"
#include "api/preemption_notice.hpp"
#include "api/record_io.hpp"
#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "backends/linux/io/net/media_types.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/resources/role.hpp"

namespace meseta {

namespace {

// Adds the headers that tell a subscribing framework whether preemption is enabled, and the highest
// priority of its role. The master has not authorized the framework yet, so the ACLs are checked
// here: a framework must learn nothing about roles that it may not use.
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

HttpResponse response_to(const SchedulerGate::Rejection& objection) {
  return refused(objection.forbidden ? 403 : 400, objection.message);
}

// Refuses a SUBSCRIBE call by answering with an event stream that contains a single ERROR event.
void refuse_subscription(const std::string& why, api::Encoding encoding, HttpExchange& exchange) {
  const auto stream =
      exchange.stream({.headers = {{"Content-Type", std::string(media_type(encoding))},
                                   {"Mesos-Stream-Id", new_secret()}}});
  stream->write(api::with_size_line(api::write_error(why, encoding)));
  stream->close();
}

}  // namespace

// A Subscription combines a framework's HTTP event stream with its session with the master.
class SchedulerEndpoint::Subscription final : public SchedulerGate::Session {
 public:
  Subscription(SchedulerEndpoint& endpoint, std::string id, std::shared_ptr<HttpStream> stream,
               api::EventFormat format, Ref<FrameworkInfo> info)
      : Session(endpoint.gate_, std::move(info), format),
        endpoint_(endpoint),
        id_(std::move(id)),
        stream_(std::move(stream)) {
    if (tap() != nullptr) tap()->on_opened(*this, false);
  }
  ~Subscription() override {
    const auto latest = endpoint_.latest_.find(framework());
    if (latest != endpoint_.latest_.end() && latest->second == this) {
      endpoint_.latest_.erase(latest);
    }
  }
  Subscription(const Subscription&) = delete;
  Subscription& operator=(const Subscription&) = delete;

  // Records a pending UPDATE_FRAMEWORK call. `exchange` is answered when the master has replied to
  // the update.
  void update(Ref<FrameworkInfo> info, api::EventFormat format,
              std::shared_ptr<HttpExchange> exchange) {
    update_ = {std::move(info), format, std::move(exchange)};
  }
  [[nodiscard]] bool updating() const { return update_.has_value(); }

  void closed() override { stream_->close(); }
  void abort_stream() override {
    stream_->when_sent([weak = std::weak_ptr(stream_)] {
      if (const auto stream = weak.lock()) stream->abort();
    });
  }

  void send_heartbeat() {
    if (tap() != nullptr && !tap()->sends_heartbeats(session())) return;
    if (framework().valid()) write_record(api::write_heartbeat(subscriber().format.encoding));
  }

  // Returns the Mesos-Stream-Id of this subscription.
  [[nodiscard]] const std::string& id() const { return id_; }

 private:
  struct Update {
    Ref<FrameworkInfo> info;
    api::EventFormat format;
    std::shared_ptr<HttpExchange> exchange;
  };

  void write(const Body& message) override {
    const bool subscribed = message.is<Subscribed>();
    if (subscribed && update_) return on_updated();
    if (subscribed) endpoint_.latest_[framework()] = this;
    if (message.is<UpdateForward>()) allow_reconciliation(message.as<UpdateForward>().status);
    const std::vector<std::string> events = api::write_scheduler_events(message, subscriber());
    for (std::uint32_t left = events.empty() ? 0 : copies(message); left > 0; --left) {
      for (const std::string& event : events) write_record(event);
    }
    // Follow SUBSCRIBED with a heartbeat, because some clients process a record only when the next
    // record arrives.
    if (subscribed) send_heartbeat();
  }
  [[nodiscard]] bool parses_killing() const override { return true; }

  // Raises the stream's limit on unsent bytes if `status` answers a reconciliation. One RECONCILE
  // call can produce an update for each of the framework's tasks before the client has a chance to
  // read any of them.
  void allow_reconciliation(const StatusUpdate& status) {
    constexpr std::size_t kBytesPerUpdate = 1U << 10U;
    if (status.reason != StatusReason::Reconciliation) return;
    if (const FrameworkRecord* const record = endpoint_.gate_.find(framework()))
      stream_->allow_unsent(record->tasks.size() * kBytesPerUpdate);
  }

  void write_record(const std::string& record) { stream_->write(api::with_size_line(record)); }

  void on_updated() {
    const Update update = *std::exchange(update_, std::nullopt);
    set_info(update.info, update.format);
    update.exchange->answer({});
  }

  SchedulerEndpoint& endpoint_;
  std::string id_;
  std::shared_ptr<HttpStream> stream_;
  // The UPDATE_FRAMEWORK call that is waiting for the master's reply, if any.
  std::optional<Update> update_;
};

SchedulerEndpoint::SchedulerEndpoint(SchedulerGate& gate)
    : gate_(gate), master_(gate.options().master) {
  send_heartbeats();
}

SchedulerEndpoint::~SchedulerEndpoint() = default;

void SchedulerEndpoint::send_heartbeats() {
  for (const auto& [id, subscription] : subscriptions_) {
    if (master_.leading()) {
      subscription->send_heartbeat();
    } else {
      // The framework subscribed while this master was losing the leadership, and would never get
      // an answer.
      subscription->closed();
    }
  }
  gate_.options().reactor.after(gate_.options().heartbeat_interval, [this] { send_heartbeats(); });
}

SchedulerEndpoint::Subscription* SchedulerEndpoint::find(FrameworkId framework) const {
  const auto caller = latest_.find(framework);
  return caller == latest_.end() ? nullptr : caller->second;
}

bool SchedulerEndpoint::has_session(const HttpRequest& request) const {
  // A larger request body is not parsed here, to avoid parsing it twice. The limit is in bytes, and
  // is far above the size of a SUBSCRIBE call.
  constexpr std::size_t kReadTwiceMax = 64U << 10U;
  const auto encoding = encoding_of(request);
  if (!encoding || request.body.size() > kReadTwiceMax) return false;
  const auto call = api::read_scheduler_call(request.body, *encoding,
                                             [](FrameworkId) { return api::TaskDefaults(); });
  return call && find(call->framework) != nullptr;
}

void SchedulerEndpoint::handle(const HttpRequest& request,
                               const std::shared_ptr<HttpExchange>& exchange) {
  HttpResponse response = respond(request, exchange, std::nullopt);
  if (SchedulerTap* const tap = gate_.options().tap; tap != nullptr && response.status > 202) {
    tap->report_refused(request, response);
  }
  if (response.status != 200) exchange->answer(std::move(response));
}

void SchedulerEndpoint::handle_namespace(const HttpRequest& request,
                                         const std::shared_ptr<HttpExchange>& exchange,
                                         Duration drain_delay) {
  HttpResponse response = respond(request, exchange, drain_delay);
  if (response.status != 200) exchange->answer(std::move(response));
}

bool SchedulerEndpoint::tear_down(FrameworkId framework) {
  const FrameworkRecord* const record = gate_.find(framework);
  if (record == nullptr) return true;
  if (record->state != FrameworkState::Disconnected) return false;
  gate_.tear_down(*record);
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
  const auto objection = gate_.check_origin(call);
  return objection ? response_to(*objection) : HttpResponse();
}

// Status 200 means that the caller must not send the returned response, because the exchange has
// been turned into an event stream or will be answered later.
HttpResponse SchedulerEndpoint::respond(const HttpRequest& request,
                                        const std::shared_ptr<HttpExchange>& exchange,
                                        std::optional<Duration> drain_delay) {
  if (request.method != "POST") return wrong_method(request, "POST");
  const std::optional<std::string> principal = drain_delay ? std::nullopt : request.principal;
  const auto encoding = encoding_of(request);
  if (!encoding) return encoding.error();
  auto call = api::read_scheduler_call(request.body, *encoding, [this](FrameworkId framework) {
    const Subscription* const caller = find(framework);
    return caller == nullptr ? api::TaskDefaults() : caller->task_defaults();
  });
  const std::string_view stream_id = request.header("Mesos-Stream-Id");
  if (!call) {
    const std::string& why = call.error().message;
    const auto answer = accepted_encoding(request.header_list("Accept"));
    if (!answer || !stream_id.empty() || !api::is_refused_subscription(request.body, *encoding)) {
      return refused(400, why);
    }
    // The refusal is sent as an ERROR event, but the tap, which watches a framework under test,
    // counts it like any other invalid call.
    if (SchedulerTap* const tap = gate_.options().tap; tap != nullptr) tap->on_refused(400, why);
    refuse_subscription(why, *answer, *exchange);
    return {};
  }
  auto* const subscription = std::get_if<Subscribe>(&call->content);
  if (subscription != nullptr && !SchedulerGate::set_principal(*subscription, principal)) {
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
    const auto sent = (*caller)->forward(*std::move(call));
    if (!sent) return refused(400, sent.error().message);
    // If the tap simulates a lost response, return 200 so that nothing is sent. The connection then
    // closes when the exchange is destroyed.
    return *sent == CallOutcome::Unanswered ? HttpResponse() : HttpResponse{.status = 202};
  }
  const auto answer = accepted_encoding(request.header_list("Accept"));
  if (!answer)
    return refused(406,
                   "The Accept header allows neither application/json nor application/x-protobuf");
  if (!stream_id.empty()) return refused(400, "SUBSCRIBE must not have the header Mesos-Stream-Id");
  // Ignore a request whose client has disconnected. The request may be old, and another process of
  // the framework may have subscribed since it was sent.
  if (exchange->disconnected()) return refused(400, "The client has disconnected");
  if (const SchedulerTap* const tap = gate_.options().tap; tap != nullptr && !tap->reachable()) {
    return refused(503,
                   "A simulated fault prevents frameworks from reaching the master; try again");
  }
  if (const auto unlisted = gate_.check_roles(*subscription)) {
    refuse_subscription(unlisted->message, *answer, *exchange);
    return {};
  }
  call->format.encoding = *answer;
  subscribe(*std::move(call), exchange);
  return {};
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
  stream->on_closed([this, id] {
    if (const auto ended = subscriptions_.extract(id)) ended.mapped()->end();
  });
  subscription.submit(std::move(subscribe));
}

std::expected<SchedulerEndpoint::Subscription*, HttpResponse> SchedulerEndpoint::caller_of(
    FrameworkId framework, std::string_view stream_id,
    const std::optional<std::string>& principal) const {
  const auto refusal = [](unsigned status, const std::string& why) {
    return std::unexpected(refused(status, why));
  };
  const auto other_stream = [&] {
    return refusal(400, std::string(api::kOtherStreamText) + " the framework's current stream");
  };
  Subscription* const caller = framework.valid() ? find(framework) : nullptr;
  if (caller == nullptr) {
    // If the framework has a scheduler but no subscription here, that scheduler uses the v0
    // protocol.
    if (gate_.has_scheduler(framework)) return other_stream();
    const bool known = framework.valid() && master_.registry().framework(framework);
    return known ? refusal(403, "The framework is not subscribed")
                 : refusal(400, api::kUnknownFrameworkText);
  }
  if (principal && caller->info().principal.view() != *principal) {
    return refusal(400, "The framework belongs to another principal");
  }
  if (stream_id.empty()) return refusal(400, "The header Mesos-Stream-Id is missing");
  if (stream_id != caller->id()) return other_stream();
  return caller;
}

HttpResponse SchedulerEndpoint::update(api::SchedulerCall call, Subscription& caller,
                                       const std::shared_ptr<HttpExchange>& exchange) {
  if (caller.updating()) return refused(503, "Another update of the framework is in progress");
  auto& subscribe = std::get<Subscribe>(call.content);
  if (const auto objection = gate_.check_update(subscribe)) return response_to(*objection);
  caller.update(subscribe.info, call.format, exchange);
  caller.deliver(std::move(subscribe));
  return {};
}

}  // namespace meseta
