#include "backends/linux/services/common/remote_framework.hpp"

#include <utility>

namespace meseta {

namespace {

constexpr NodeId kAnyMaster{UINT32_MAX - 1};
// The kind of the alarm that wake() posts. The Driver never uses this kind for its own alarms.
constexpr std::uint32_t kWakeAlarm = UINT32_MAX;

// A launcher that does nothing. An event loop requires a launcher, but only agents launch tasks.
class NoLauncher final : public Launcher {
  void launch(NodeId, const RunTask&) override {}
  void check(NodeId, const RunTask&, CheckPurpose) override {}
  void kill(NodeId, FrameworkId, const Text&, Duration) override {}
  void recover(NodeId, FrameworkId, const Text&) override {}
  void reap(NodeId, FrameworkId, const Text&) override {}
  void resize(NodeId, FrameworkId, const Text&, const Resources&) override {}
};

}  // namespace

RemoteFramework::RemoteFramework(Reactor& reactor, Open open)
    : reactor_(reactor), own_ports_(std::make_unique<Ports>(reactor)), ports_(*own_ports_) {
  connect_ = [this, open = std::move(open)](std::string call, MasterLink::Listener listener,
                                            Duration pause) {
    const auto ask = [open, lost = subscriptions_lost_](const auto& request) {
      return open(request, lost);
    };
    return std::make_unique<MasterStream>(
        reactor_, std::move(call),
        MasterStream::Callbacks{ask, std::move(listener.received), std::move(listener.ended)},
        pause, failover_timeout_);
  };
}

RemoteFramework::RemoteFramework(Reactor& reactor, Ports& ports, Connect connect)
    : reactor_(reactor), ports_(ports), connect_(std::move(connect)) {}

template <EventType T>
void RemoteFramework::post(T report) {
  reactor_.loop().post(node_, std::move(report), reactor_.clock().now());
  reactor_.schedule_turn();
}

RemoteFramework::Ports::Ports(Reactor& reactor) {
  static NoLauncher launcher;
  reactor.loop().attach(*this, *this, launcher);
}

void RemoteFramework::Ports::open(NodeId from, NodeId peer) { frameworks_.at(from)->open(peer); }

void RemoteFramework::Ports::send(NodeId from, SessionId session, Body message) {
  frameworks_.at(from)->send(session, message);
}

void RemoteFramework::Ports::close(NodeId from, SessionId session) {
  frameworks_.at(from)->close(session);
}

// Confirms the record at once without storing it. The owner stores id() itself, before the next
// flush() sends any call.
void RemoteFramework::Ports::persist(NodeId from, std::uint64_t ticket, Ref<Record>) {
  frameworks_.at(from)->post(Stored{ticket});
}

void RemoteFramework::start(SchedulerPolicy& policy, Ref<FrameworkInfo> info, std::string id) {
  stop();
  policy_ = &policy;
  failover_timeout_ = info->failover_timeout;
  driver_.emplace(Driver::Options{.info = std::move(info),
                                  .subscription_backoff = milliseconds(100),
                                  .subscription_backoff_max = seconds(2),
                                  .reconciliation_backoff = seconds(1)},
                  policy);
  node_ = reactor_.loop().add(*this);
  ports_.frameworks_[node_] = this;
  Boot boot{.role = Boot::Role::Scheduler};
  if (!id.empty()) boot.records.emplace_back(FrameworkIdentity{api::FrameworkCodec::id_of(id)});
  codec_ = api::FrameworkCodec(std::move(id));
  post(std::move(boot));
  post(LeaderIs{kAnyMaster, Epoch{1}});
}

void RemoteFramework::stop() {
  if (!driver_) return;
  close(session_);
  ports_.frameworks_.erase(node_);
  reactor_.loop().remove(node_);
  driver_.reset();
  tearing_down_ = false;
}

void RemoteFramework::wake() {
  if (driver_) post(Alarm{.kind = kWakeAlarm});
}

void RemoteFramework::handle(const Event& event, Time now, Outbox& out) {
  active_ = true;
  if (!event.body.is<Alarm>() || event.as<Alarm>().kind != kWakeAlarm) {
    return driver_->handle(event, now, out);
  }
  Calls calls(*driver_, now, out);
  policy_->woken(now, calls);
}

void RemoteFramework::flush() {
  if (unsent_.empty()) return;
  for (std::string& call : unsent_.take(codec_.write_marker()))
    subscription_->send(std::move(call));
}

void RemoteFramework::send_message(MessageToExecutor message) {
  if (!subscribed() || !subscription_) return;
  std::string call = codec_.write(reactor_.loop().dispatcher().bodies().make(std::move(message)));
  if (!call.empty()) unsent_.add_once(std::move(call));
}

void RemoteFramework::reconcile(Reconcile call) {
  if (!subscribed() || !subscription_) return;
  send(session_, reactor_.loop().dispatcher().bodies().make(std::move(call)));
  active_ = true;
}

// Queues TEARDOWN directly. The Driver would close the subscription before the call has been sent.
void RemoteFramework::tear_down() {
  if (!subscribed() || !subscription_ || std::exchange(tearing_down_, true)) return;
  unsent_.add(codec_.write(reactor_.loop().dispatcher().bodies().make(Teardown{})));
  reactor_.schedule_turn();
}

bool RemoteFramework::torn_down() const {
  return tearing_down_ &&
         (refused() || (subscribed() && subscription_ && unsent_.empty() && subscription_->idle()));
}

void RemoteFramework::open(NodeId peer) {
  session_ = reactor_.loop().new_session(node_, peer);
  codec_ = api::FrameworkCodec(id());
  post(SessionOpened{peer, session_});
}

void RemoteFramework::send(SessionId session, const Body& message) {
  if (session != session_) return;
  if (!message.is<Subscribe>()) {
    std::string call = codec_.write(message);
    if (call.empty()) return;
    const bool is_repeated = message.is<Ack>() || message.is<Kill>() || message.is<Reconcile>();
    is_repeated ? unsent_.add_once(std::move(call)) : unsent_.add(std::move(call));
  } else if (!subscription_) {
    // Connect only once, although the Driver repeats Subscribe while the master is slow.
    subscription_ =
        connect_(codec_.write(message),
                 {.received = [this](const std::string& record) { receive(record); },
                  .ended = [this](const std::string& why) { on_subscription_lost(why); }},
                 unsent_.pause());
  }
}

void RemoteFramework::close(SessionId session) {
  if (!session.valid() || session != session_) return;
  reactor_.loop().mute(session, node_);
  session_ = {};
  subscription_.reset();
  unsent_.clear();
}

void RemoteFramework::receive(const std::string& record) {
  auto message = codec_.read(record);
  if (!message) return on_subscription_lost("invalid event: " + message.error().message);
  if (std::holds_alternative<Subscribed>(*message)) {
    problem_.clear();
    preemption_ = subscription_->preemption();
    tearing_down_ = false;  // A new subscription means that any earlier TEARDOWN call was lost.
  }
  if (const auto* const error = std::get_if<FrameworkError>(&*message)) {
    problem_ = error->message.str();
    unsent_.on_error(problem_);
  }
  if (const auto* const framework_message = std::get_if<MessageToFramework>(&*message);
      framework_message != nullptr && listener_)
    return listener_(*framework_message);
  if (api::FrameworkCodec::answers_marker(*message)) {
    unsent_.mark_answered();
    active_ = true;
    return reactor_.schedule_turn();
  }
  Loop& loop = reactor_.loop();
  std::visit(
      [&]<class T>(T& content) {
        if constexpr (EventType<T>) {
          loop.deliver(node_, session_, loop.dispatcher().bodies().make(std::move(content)),
                       reactor_.clock().now());
          reactor_.schedule_turn();
        }
      },
      *message);
}

void RemoteFramework::on_subscription_lost(const std::string& why) {
  if (!subscription_) return;
  ended_after_teardown_ = torn_down();
  subscription_.reset();
  unsent_.clear();
  ++subscriptions_lost_;
  // Report the closed session later, so that the Driver first handles the events that came before.
  // If one of them is a refusal, keep its message, which says more than the disconnection.
  reactor_.after({},
                 [this, &ports = ports_, why, session = std::exchange(session_, {}), node = node_] {
                   if (!ports.frameworks_.contains(node) || refused()) return;
                   problem_ = why.substr(0, why.find('\n'));
                   post(SessionClosed{kAnyMaster, session});
                 });
}

}  // namespace meseta
