// RemoteFramework runs a SchedulerPolicy against masters that speak the scheduler API.
//
// It wraps the same Driver that the simulator uses, and maps each of the Driver's sessions to an
// API subscription. When a subscription fails, it subscribes again.
//
// Calls are queued until flush(). This lets the owner store id() and the policy's state after a
// turn of the reactor, before the master receives anything that was decided in that turn. The owner
// must call flush() after every turn, because CallPacer can hold a call back for several turns
// until the master has caught up.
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
  // A function that sends SUBSCRIBE to a master. It runs on another thread. `lost` is the number of
  // subscriptions that have failed so far.
  using Open = std::function<Result<MasterStream::Opened>(const HttpRequest&, std::size_t lost)>;

  // A function that starts a subscription with the call `subscribe`. The returned link waits for
  // `pause` after each later call.
  using Connect = std::function<std::unique_ptr<MasterLink>(std::string subscribe,
                                                            MasterLink::Listener, Duration pause)>;

  // The transport and the store for an event loop that runs only RemoteFrameworks. It must outlive
  // those frameworks.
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

    std::map<NodeId, RemoteFramework*> frameworks_;  // The frameworks that are currently started.
  };

  // Creates a framework that reaches the masters over HTTP. It must be the only user of the
  // reactor's event loop.
  RemoteFramework(Reactor& reactor, Open open);
  // Creates a framework that shares `ports` with other frameworks. If the reactor keeps running,
  // call stop() before destroying the framework.
  RemoteFramework(Reactor& reactor, Ports& ports, Connect connect);

  // Stops any previous run, and subscribes with `policy`. `id` is empty for a new framework. The
  // policy must exist until the next start() or stop().
  void start(SchedulerPolicy& policy, Ref<FrameworkInfo> info, std::string id);
  void stop();
  // Arranges for the policy's woken() to be called in the next turn of the reactor.
  void wake();
  void flush();
  [[nodiscard]] bool has_unsent() const { return !unsent_.empty(); }
  // Returns true if, since the previous call, the policy has run or flush() has become able to send
  // more calls.
  [[nodiscard]] bool take_activity() { return std::exchange(active_, false); }
  // Asks the master for the state of tasks, which may include tasks that the policy does not know.
  // Does nothing without a subscription.
  void reconcile(Reconcile call);
  // These two functions send and receive framework messages, which the Driver does not handle. A
  // message that is sent without a subscription is lost.
  void send_message(MessageToExecutor message);
  void on_message(std::function<void(const MessageToFramework&)> listener) {
    listener_ = std::move(listener);
  }
  // Asks the master to remove the framework. The TEARDOWN call is sent at most once per
  // subscription.
  void tear_down();
  [[nodiscard]] bool tearing_down() const { return tearing_down_ && subscribed(); }
  // Returns true if the master has accepted the TEARDOWN call, or has refused the next subscription
  // after that call.
  [[nodiscard]] bool torn_down() const;
  // Returns true if the master had accepted the TEARDOWN call by the time the latest subscription
  // ended.
  [[nodiscard]] bool ended_after_teardown() const { return ended_after_teardown_; }

  [[nodiscard]] const std::string& id() const { return codec_.framework(); }
  [[nodiscard]] std::string agent_id(AgentId agent) const { return codec_.agent(agent); }
  [[nodiscard]] bool subscribed() const { return driver_ && driver_->subscribed(); }
  // Returns what the master has announced about preemption in the latest subscription.
  [[nodiscard]] const api::PreemptionNotice& preemption() const { return preemption_; }
  // Returns the reason why the latest subscription ended, or an empty string while the framework is
  // subscribed.
  [[nodiscard]] const std::string& problem() const { return problem_; }
  // Returns true if the master has refused the framework. problem() then gives the reason. The
  // framework does not subscribe again until start() is called.
  [[nodiscard]] bool refused() const { return driver_ && driver_->ended(); }
  [[nodiscard]] Error refusal() const { return {{problem_}, api::classify_error(problem_)}; }

 private:
  void handle(const Event& event, Time now, Outbox& out) override;
  void open(NodeId peer);
  void send(SessionId session, const Body& message);
  void close(SessionId session);
  void receive(const std::string& record);
  void on_subscription_lost(const std::string& why);
  template <EventType T>
  void post(T report);

  Reactor& reactor_;
  std::unique_ptr<Ports> own_ports_;
  Ports& ports_;
  Connect connect_;
  std::size_t subscriptions_lost_ = 0;
  Duration failover_timeout_;
  std::function<void(const MessageToFramework&)> listener_;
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
