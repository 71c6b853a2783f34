#include "backends/linux/daemon/endpoints/v0/driver_session.hpp"

#include <utility>
#include <variant>

#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "engine/base/try.hpp"

namespace meseta {

using api::v0::DriverCall;

DriverSession::DriverSession(Options options, const Messenger::Incoming& message,
                             api::SchedulerCall call)
    : Session(options.gate, std::get<Subscribe>(call.content).info, call.format),
      options_(std::move(options)),
      origin_{.from = message.from,
              .to = message.to,
              .name = {},
              .body = {},
              .peer_ip = message.peer_ip,
              .local = message.local,
              .legacy_format = message.legacy_format},
      form_{.master = message.to.str(),
            .agent = options_.agent_pid,
            .classic = message.name != api::v0::kCallName,
            .reregisters = options_.is_reregistration},
      requested_id_(std::get<Subscribe>(call.content).framework),
      knows_id_(call.framework.valid()) {
  open_link(call.framework.valid());
  if (tap() != nullptr) tap()->on_opened(*this, true);
  subscribe(std::move(call));
}

void DriverSession::open_link(bool for_id) {
  link_ = options_.messenger.link(origin_.to, origin_.from,
                                  [this](const std::string& /*why*/) { on_link_broken(); });
  linked_at_ = options_.gate.options().reactor.clock().now();
  linked_for_id_ = for_id;
}

void DriverSession::send_error(const std::string& text) {
  if (copies(body(FrameworkError{Text(text)})) > 0) link_->send(api::v0::framework_error(text));
}

Result<api::SchedulerCall> DriverSession::admit(const SchedulerGate& gate, const DriverCall& call,
                                                const std::optional<std::string>& principal) {
  auto read = api::v0::read_call(call, {});
  TRY(read);
  auto& subscribe = std::get<Subscribe>(read->content);
  if (!SchedulerGate::set_principal(subscribe, principal)) {
    return refuse("Framework principal '" + subscribe.info->principal.str() +
                  "' does not match authenticated principal '" + principal.value_or("") + "'");
  }
  auto objection = gate.check_origin(subscribe);
  if (!objection) objection = gate.check_roles(subscribe);
  if (!objection && read->is_update) objection = gate.check_update(subscribe);
  if (objection) return refuse(objection->message);
  return read;
}

void DriverSession::handle(const Messenger::Incoming& message, DriverCall call) {
  knows_id_ = knows_id_ || call.framework.valid();
  if (!awaited_ && held_.empty()) {
    if (auto done = serve(call); !done) options_.messenger.drop(message, done.error().message);
    return;
  }
  // Ignore a repeated registration while the first one is unanswered. Drivers repeat a registration
  // until they get the answer, some without any pause.
  if (call.kind == DriverCall::Kind::Subscribe && awaited_ && !awaited_->is_update) return;
  held_.push_back({std::string(message.name), std::move(call)});
  held_bytes_ += held_.back().bytes();
  options_.all_held_bytes += held_.back().bytes();
  const bool crowded = options_.all_held_bytes > kAllHeldBytesMax;
  if (held_bytes_ <= (crowded ? kHeldBytesFree : kHeldBytesMax)) return;
  const std::string why =
      "Too many calls are waiting for a change to the framework to complete; the limit is " +
      std::to_string(crowded ? kAllHeldBytesMax : kHeldBytesMax) +
      (crowded ? " bytes across all frameworks" : " bytes");
  options_.messenger.drop(message, why);
  send_error(why);
  finish(End::Refused);
}

Result<void> DriverSession::serve(const DriverCall& call) {
  switch (call.kind) {
    case DriverCall::Kind::Nothing:
      return {};
    case DriverCall::Kind::Deactivate:
      deactivated_ = true;
      submit(DeactivateFramework{});
      return {};
    case DriverCall::Kind::Update:
      if (deactivated_) return refuse("the framework is deactivated and must register again first");
      [[fallthrough]];
    case DriverCall::Kind::Subscribe:
      subscribe_again(call);
      return {};
    case DriverCall::Kind::Teardown:
    case DriverCall::Kind::Other:
      break;
  }
  auto read = api::v0::read_call(call, task_defaults());
  TRY(read);
  leaving_ = leaving_ || std::holds_alternative<Teardown>(read->content);
  TRY(forward(*std::move(read)));
  return {};
}

void DriverSession::subscribe(api::SchedulerCall call) {
  auto& subscribe = std::get<Subscribe>(call.content);
  awaited_ = {subscribe.info, call.format, call.is_update};
  if (call.is_update) return deliver(std::move(subscribe));
  submit(std::move(subscribe));
}

void DriverSession::subscribe_again(const DriverCall& call) {
  auto read = admit(options_.gate, call, options_.principal);
  if (!read) return send_error(read.error().message);
  if (!call.framework.valid()) {
    if (registered_ && copies(body(Subscribed{framework()})) > 0) link_->send(*registered_);
    return;
  }
  if (!read->is_update) {
    // The link may be dead although no error was reported, for example if the driver's machine has
    // crashed or a firewall has dropped the connection. So a registration gets a new link. A
    // registration that is repeated within 500 ms keeps the link, so that the answers stay in
    // order.
    constexpr Duration kRepetitionsEnd = milliseconds(500);
    const Duration age = options_.gate.options().reactor.clock().now() - linked_at_;
    if (!linked_for_id_ || age > kRepetitionsEnd) open_link(true);
    // The driver has dropped the offers that arrived while it was not registered. Deactivating the
    // framework makes the master take those offers back.
    deliver(DeactivateFramework{});
    deactivated_ = false;
    form_.reregisters = !call.force;
  }
  subscribe(*std::move(read));
}

void DriverSession::write(const Body& message) {
  if (message.is<Subscribed>()) return on_answer(message);
  refused_ = refused_ || message.is<FrameworkError>();
  // The v0 protocol has no operation updates, so acknowledge this one here. It belongs to an
  // earlier scheduler of the framework that used the v1 API.
  if (message.is<OperationUpdateForward>()) {
    const OperationStatus& status = message.as<OperationUpdateForward>().status;
    if (status.uuid.valid()) deliver(OperationAck{status.agent, status.operation, status.uuid});
    return;
  }
  const auto messages = api::v0::write_driver_messages(message, subscriber(), form_);
  for (std::uint32_t left = messages.empty() ? 0 : copies(message); left > 0; --left) {
    for (const auto& one : messages) link_->send(one);
  }
}

void DriverSession::on_answer(const Body& message) {
  const std::optional<Awaited> call = std::exchange(awaited_, std::nullopt);
  if (!call) return;
  set_info(call->info, call->format);
  const bool capable =
      call->format.supports_killing || call->format.multi_role || info().partition_aware;
  form_.release = capable ? api::v0::Release::From028 : api::v0::release_of(origin_.legacy_format);
  if (!call->is_update) {
    if (copies(message) > 0) {
      link_->send(api::v0::write_driver_messages(message, subscriber(), form_).front());
    }
    registered_ = api::v0::write_driver_messages(message, subscriber(), {}).front();
    options_.registered(*this);
  }
  if (held_.empty()) return;
  options_.gate.options().reactor.post([weak = weak_from_this()] {
    const auto self = weak.lock();
    while (self && !self->awaited_ && !self->held_.empty()) self->serve_next_held();
  });
}

void DriverSession::serve_next_held() {
  const Held next = std::move(held_.front());
  held_.pop_front();
  held_bytes_ -= next.bytes();
  options_.all_held_bytes -= next.bytes();
  const auto done = serve(next.call);
  if (done) return;
  Messenger::Incoming message = origin_;
  message.name = next.name;
  options_.messenger.drop(message, done.error().message);
}

void DriverSession::on_link_broken() {
  // Serve the held calls first. They may include a teardown that the driver sent just before its
  // process ended.
  while (!held_.empty()) serve_next_held();
  finish(End::Broken);
}

void DriverSession::finish(End how) {
  const auto self = shared_from_this();
  end();
  options_.ended(*this, how);
}

}  // namespace meseta
