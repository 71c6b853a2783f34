// SchedulerGate is the layer between the master and the scheduler endpoints. It holds the checks
// and the session logic that the v0 and v1 protocols share.
//
//     endpoint of v1 or v0 --calls--> SchedulerGate::Session --> the master
//     endpoint of v1 or v0 <--write()-- SchedulerGate::Session <-- the master
//
// The master receives UPDATE_FRAMEWORK as a second Subscribe message on the same session. The gate
// refuses an invalid update itself, because the master would react to it by ending the session.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "api/scheduler.hpp"
#include "backends/linux/daemon/pages/listed_roles.hpp"
#include "backends/linux/daemon/transport/agent_endpoint.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/master/master.hpp"
#include "modules/hook.hpp"

namespace meseta {

class EventBacklog;
class SchedulerTap;
namespace accounts {
class AccountPolicy;
struct Accounts;
}  // namespace accounts

// What happens to a scheduler's call in a simulated cluster, where a SchedulerTap can inject
// faults. `Unanswered` means that the call reaches the master but its HTTP response is lost.
// Without a tap, every call arrives.
enum class CallOutcome : std::uint8_t { Arrives, Lost, Unanswered };

class SchedulerGate {
 public:
  // Everything that these options reference or point to must outlive the gate.
  struct Options {
    Reactor& reactor;
    SessionRouter& router;
    EventLog& log;
    const AgentEndpoint& agents;
    const Master& master;
    NodeId node;  // The master's node in the event loop.
    api::MasterAddress address;
    Duration heartbeat_interval;
    // Returns an agent's number within its process, as in `slave(1)`. If null, the number is 1 for
    // every agent.
    std::function<std::uint32_t(AgentId)> agent_number;
    Hook* hook = nullptr;
    SchedulerTap* tap = nullptr;
    ListedRoles roles;
    const accounts::AccountPolicy* accounts = nullptr;
    const accounts::Accounts* teams = nullptr;
  };
  struct Rejection {
    std::string message;
    // True if the call is not permitted (HTTP 403), false if it is invalid (HTTP 400).
    bool forbidden = false;
  };
  class Session;

  explicit SchedulerGate(Options options);
  SchedulerGate(const SchedulerGate&) = delete;
  SchedulerGate& operator=(const SchedulerGate&) = delete;

  [[nodiscard]] const Options& options() const { return options_; }
  // Returns the master's record of the framework, or null if the master does not know the
  // framework.
  [[nodiscard]] const FrameworkRecord* find(FrameworkId framework) const;
  // Returns true if the framework has a scheduler whose session is still open and whose calls the
  // master handles.
  [[nodiscard]] bool has_scheduler(FrameworkId framework) const;

  // Sets the framework's principal in `call` to the authenticated `principal`, if there is one, and
  // fills in a missing user. Returns false if the call names a different principal.
  [[nodiscard]] static bool set_principal(Subscribe& call,
                                          const std::optional<std::string>& principal);
  // Returns an objection if a client tries to subscribe as the framework of a namespace, or uses
  // the failover timeout that marks such frameworks.
  [[nodiscard]] std::optional<Rejection> check_origin(const Subscribe& call) const;
  [[nodiscard]] std::optional<Rejection> check_roles(const Subscribe& call) const;
  [[nodiscard]] std::optional<Rejection> check_update(const Subscribe& update) const;
  // Removes a framework whose session has ended. It subscribes on the framework's behalf in a
  // temporary session, and then sends Teardown.
  void tear_down(const FrameworkRecord& framework) const;

 private:
  template <class Message>
  [[nodiscard]] Body body(Message message) const {
    return options_.reactor.loop().dispatcher().bodies().make(std::move(message));
  }
  template <class Message>
  void deliver(SessionId session, Message message) const {
    options_.router.deliver(session, body(std::move(message)));
    options_.reactor.schedule_turn();
  }
  // Returns the TaskInfo of the framework's task with this name, or null if the master does not
  // know the task.
  [[nodiscard]] Ref<TaskInfo> find_task(FrameworkId framework, const Text& name) const;
  [[nodiscard]] api::OfferedAgent describe(FrameworkId framework, AgentId agent) const;

  Options options_;
  api::DescribeAgent describe_;
  std::set<SessionId> sessions_;
};

// A scheduler's session with the master. The object must stay alive until end() or closed() has
// been called.
class SchedulerGate::Session : public RemoteSession {
 public:
  Session(SchedulerGate& gate, Ref<FrameworkInfo> info, api::EventFormat format);
  ~Session() override;
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // Checks a call from the scheduler and passes it to the master. Returns an error if the call is
  // invalid. The call must not be a Subscribe.
  [[nodiscard]] Result<CallOutcome> forward(api::SchedulerCall call);
  // Passes a call that the scheduler itself has made to the master. The tap, if there is one, sees
  // the call and may drop it.
  template <class Message>
  CallOutcome submit(Message message) {
    return submit_body(gate_.body(std::move(message)));
  }
  // Passes a message to the master on the scheduler's behalf. The tap does not see the message.
  template <class Message>
  void deliver(Message message) {
    gate_.deliver(session_, std::move(message));
  }
  void end();
  // Aborts the scheduler's event stream, if the protocol has one, after everything written so far
  // has been sent.
  virtual void abort_stream() {}

  void send(const Body& message) final;

  [[nodiscard]] const Master& master() const { return gate_.options_.master; }
  [[nodiscard]] SessionId session() const { return session_; }
  // Returns the framework's id. The id is invalid until the master has answered the subscription.
  [[nodiscard]] FrameworkId framework() const { return subscriber_.framework; }
  [[nodiscard]] const FrameworkInfo& info() const { return *info_; }
  [[nodiscard]] api::TaskDefaults task_defaults() const;

 protected:
  virtual void write(const Body& message) = 0;
  // Returns true if the scheduler's protocol can deliver a TASK_KILLING update from the framework's
  // own executors, even if the framework lacks the TASK_KILLING_STATE capability.
  [[nodiscard]] virtual bool parses_killing() const = 0;

  [[nodiscard]] const api::Subscriber& subscriber() const { return subscriber_; }
  void set_info(Ref<FrameworkInfo> info, api::EventFormat format);

  [[nodiscard]] SchedulerTap* tap() const { return gate_.options_.tap; }
  // Returns how many times `event` must be written to the scheduler. The result is 1 unless a tap
  // drops or duplicates the event.
  [[nodiscard]] std::uint32_t copies(const Body& event);
  template <class Message>
  [[nodiscard]] Body body(Message message) const {
    return gate_.body(std::move(message));
  }

 private:
  CallOutcome submit_body(Body call);
  void send_later(const Body& message, std::size_t waiting_max);
  void send_now(const Body& message);
  void send_update(StatusUpdate status);

  SchedulerGate& gate_;
  SessionId session_;
  Ref<FrameworkInfo> info_;
  api::ForeignAgentIds foreign_agents_;
  api::Subscriber subscriber_;
  // The events that are waiting to be written to the scheduler. Null until the first event has to
  // wait.
  std::shared_ptr<EventBacklog> backlog_;
};

}  // namespace meseta
