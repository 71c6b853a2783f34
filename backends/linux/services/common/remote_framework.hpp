// RemoteFramework runs a SchedulerPolicy against masters that speak the scheduler API.
//
// It is the Driver that the simulator uses, with a subscription in place of each session. A
// subscription that fails is followed by another.
//
// Calls wait until flush(). So the owner can store id() and the policy's state after a turn of the
// reactor, before the master hears of anything that the turn has decided. It must flush()
// after each turn, as a call can wait longer for the master to catch up (CallPacer).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "api/error_texts.hpp"
#include "api/framework_codec.hpp"
#include "backends/linux/io/client/master_stream.hpp"
#include "backends/linux/services/common/call_pacer.hpp"
#include "engine/scheduler/driver.hpp"

namespace meseta {

class RemoteFramework final : private Component {
 public:
  // Sends SUBSCRIBE to a master, in another thread. `lost`: how many subscriptions have failed.
  using Open = std::function<Result<MasterStream::Opened>(const HttpRequest&, std::size_t lost)>;

  // Begins a subscription with this call. `pause` follows each later one.
  using Connect = std::function<std::unique_ptr<MasterLink>(std::string subscribe,
                                                            MasterLink::Listener, Duration pause)>;

  // The ports of a reactor's loop that has only such frameworks. It must outlive them.
  class Ports final : private Transport, private Store {
   public:
    explicit Ports(Reactor& reactor);

   private:
    friend RemoteFramework;

    void open(NodeId from, NodeId peer) override;
    void send(NodeId from, SessionId session, Body message) override;
    void close(NodeId from, SessionId session) override;
    void watch(NodeId, NodeId, Duration, std::uint32_t) override {}
    void unwatch(NodeId, NodeId) override {}
    void persist(NodeId from, std::uint64_t ticket, Ref<Record> record) override;
    void step_down(NodeId) override {}

    std::map<NodeId, RemoteFramework*> frameworks_;  // Those that are started.
  };

  // Over HTTP. It is the only user of the reactor's loop.
  RemoteFramework(Reactor& reactor, Open open);
  // If the reactor goes on, stop() must come before the destructor.
  RemoteFramework(Reactor& reactor, Ports& ports, Connect connect);

  // Ends what runs, and subscribes. `id` is empty for a new framework. The policy must exist until
  // the next start() or stop().
  void start(SchedulerPolicy& policy, Ref<FrameworkInfo> info, std::string id);
  void stop();
  // Calls woken() of the policy in the next turn.
  void wake();
  void flush();
  [[nodiscard]] bool has_unsent() const { return !unsent_.empty(); }
  // Whether the policy has run, or flush() can send more, since the last call.
  [[nodiscard]] bool take_activity() { return std::exchange(active_, false); }
  // Asks about tasks that the policy need not know. It does nothing without a subscription.
  void reconcile(Reconcile call);
  // Framework messages, which the Driver does not know. One is lost without a subscription.
  void send_message(MessageToExecutor message);
  void on_message(std::function<void(const MessageToFramework&)> hear) { hear_ = std::move(hear); }
  // Asks the master to remove the framework, once in each subscription.
  void tear_down();
  [[nodiscard]] bool tearing_down() const { return tearing_down_ && subscribed(); }
  // The master has accepted that call, or has refused the next subscription after it.
  [[nodiscard]] bool torn_down() const;
  // The master had accepted that call when the latest subscription ended.
  [[nodiscard]] bool ended_after_teardown() const { return ended_after_teardown_; }

  [[nodiscard]] const std::string& id() const { return codec_.framework(); }
  [[nodiscard]] std::string agent_id(AgentId agent) const { return codec_.agent(agent); }
  [[nodiscard]] bool subscribed() const { return driver_ && driver_->subscribed(); }
  // Of the latest subscription.
  [[nodiscard]] const api::PreemptionNotice& preemption() const { return preemption_; }
  // Why the latest subscription has ended. Empty while one stands.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // The master has refused the framework with problem(). Only start() tries again.
  [[nodiscard]] bool refused() const { return driver_ && driver_->ended(); }
  [[nodiscard]] Error refusal() const { return {{problem_}, api::classify_error(problem_)}; }

 private:
  void handle(const Event& event, Time now, Outbox& out) override;
  void open(NodeId peer);
  void send(SessionId session, const Body& message);
  void close(SessionId session);
  void receive(const std::string& record);
  void lose(const std::string& why);
  template <EventType T>
  void post(T report);

  Reactor& reactor_;
  std::unique_ptr<Ports> own_ports_;
  Ports& ports_;
  Connect connect_;
  std::size_t lost_ = 0;
  Duration failover_timeout_;
  std::function<void(const MessageToFramework&)> hear_;
  SchedulerPolicy* policy_ = nullptr;
  std::optional<Driver> driver_;
  NodeId node_;
  SessionId session_;
  api::FrameworkCodec codec_{""};
  std::unique_ptr<MasterLink> subscription_;
  CallPacer unsent_;
  std::string problem_;
  api::PreemptionNotice preemption_;
  bool tearing_down_ = false;
  bool ended_after_teardown_ = false;
  bool active_ = false;
};

}  // namespace meseta
