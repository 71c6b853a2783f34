// SchedulerGate is what lies between the master and its schedulers, whichever protocol they speak.
//
//     endpoint of v1 or v0 --calls--> SchedulerGate::Session --> the master
//     endpoint of v1 or v0 <--write()-- SchedulerGate::Session <-- the master
//
// For the master UPDATE_FRAMEWORK is another Subscribe on the session. An invalid one is refused
// here, because the master would end the session.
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

// Without a tap each call arrives. Unanswered: it arrives, but its HTTP answer is lost.
enum class CallFate : std::uint8_t { Arrives, Lost, Unanswered };

class SchedulerGate {
 public:
  // What it refers to must outlive the gate.
  struct Options {
    Reactor& reactor;
    SessionRouter& router;
    EventLog& log;
    const AgentEndpoint& agents;
    const Master& master;
    NodeId node;  // Of the master.
    api::MasterAddress address;
    Duration heartbeat_interval;
    std::function<std::uint32_t(AgentId)> agent_number;  // See DaemonInfo.
    Hook* hook = nullptr;
    SchedulerTap* tap = nullptr;
    ListedRoles roles;
    const accounts::AccountPolicy* accounts = nullptr;
    const accounts::Accounts* teams = nullptr;
  };
  struct Objection {
    std::string message;
    bool forbidden = false;  // Else the call is invalid.
  };
  class Session;

  explicit SchedulerGate(Options options);
  SchedulerGate(const SchedulerGate&) = delete;
  SchedulerGate& operator=(const SchedulerGate&) = delete;

  [[nodiscard]] const Options& options() const { return options_; }
  // Null if the master does not have it.
  [[nodiscard]] const FrameworkRecord* find(FrameworkId framework) const;
  // Whether it has a session that the master serves and that has not ended.
  [[nodiscard]] bool has_scheduler(FrameworkId framework) const;

  // Sets the framework's principal to the authenticated one. False if it names another.
  [[nodiscard]] static bool set_principal(Subscribe& call,
                                          const std::optional<std::string>& principal);
  // Keeps clients from the frameworks of namespaces.
  [[nodiscard]] std::optional<Objection> check_origin(const Subscribe& call) const;
  [[nodiscard]] std::optional<Objection> check_roles(const Subscribe& call) const;
  [[nodiscard]] std::optional<Objection> check_update(const Subscribe& update) const;
  // Removes a framework whose session has ended, as if it had asked for that.
  void tear_down(const FrameworkRecord& framework) const;

 private:
  template <class Message>
  [[nodiscard]] Body body(Message message) const {
    return options_.reactor.loop().dispatcher().bodies().make(std::move(message));
  }
  template <class Message>
  void deliver(SessionId session, Message message) const {
    options_.router.deliver(session, body(std::move(message)));
    options_.reactor.turn();
  }
  // Null if the master does not have it.
  [[nodiscard]] Ref<TaskInfo> find_task(FrameworkId framework, const Text& name) const;
  [[nodiscard]] api::OfferedAgent describe(FrameworkId framework, AgentId agent) const;

  Options options_;
  api::DescribeAgent describe_;
  std::set<SessionId> sessions_;
};

// A scheduler's session with the master. It must live until end() or closed().
class SchedulerGate::Session : public RemoteSession {
 public:
  Session(SchedulerGate& gate, Ref<FrameworkInfo> info, api::EventFormat format);
  ~Session() override;
  Session(const Session&) = delete;
  Session& operator=(const Session&) = delete;

  // Any call but a Subscribe.
  [[nodiscard]] Result<CallFate> forward(api::SchedulerCall call);
  // A call that the scheduler itself has made.
  template <class Message>
  CallFate submit(Message message) {
    return submit_body(gate_.body(std::move(message)));
  }
  // A call in its name.
  template <class Message>
  void deliver(Message message) {
    gate_.deliver(session_, std::move(message));
  }
  void end();
  // Breaks its stream, if it has one, when all that was written is sent.
  virtual void cut() {}

  void send(const Body& message) final;

  [[nodiscard]] const Master& master() const { return gate_.options_.master; }
  [[nodiscard]] SessionId session() const { return session_; }
  // Invalid until the master has answered.
  [[nodiscard]] FrameworkId framework() const { return subscriber_.framework; }
  [[nodiscard]] const FrameworkInfo& info() const { return *info_; }
  [[nodiscard]] api::TaskDefaults task_defaults() const;

 protected:
  virtual void write(const Body& message) = 0;
  // Whether it gets TASK_KILLING from its own executors even without the capability.
  [[nodiscard]] virtual bool parses_killing() const = 0;

  [[nodiscard]] const api::Subscriber& subscriber() const { return subscriber_; }
  void set_info(Ref<FrameworkInfo> info, api::EventFormat format);

  [[nodiscard]] SchedulerTap* tap() const { return gate_.options_.tap; }
  // How often to write an event: once, unless there is a tap.
  [[nodiscard]] std::uint32_t copies(const Body& event);
  template <class Message>
  [[nodiscard]] Body body(Message message) const {
    return gate_.body(std::move(message));
  }

 private:
  CallFate submit_body(Body call);
  void send_later(const Body& message, std::size_t waiting_max);
  void send_now(const Body& message);
  void send_update(StatusUpdate status);

  SchedulerGate& gate_;
  SessionId session_;
  Ref<FrameworkInfo> info_;
  api::ForeignAgentIds foreign_agents_;
  api::Subscriber subscriber_;
  std::shared_ptr<EventBacklog> backlog_;  // Null until it is needed.
};

}  // namespace meseta
