// LeaderBooks is what the leading master must know, derived from the messages it has got and sent.
//
// Checkers need it to decide whether an answer or an offer of the master is right. It is a second,
// simple version of the master's tables, made from outside: from the registry that the master got,
// from the messages it handled, and from those it sent. Where the effect of a message is uncertain,
// such as that of a call in the queue of a rate limit, the books have less than the master, never
// more.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/event/leadership.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/operation_messages.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/event/scheduler_events.hpp"

namespace meseta {

class LeaderBooks final : public Checker {
 public:
  enum class Standing : std::uint8_t {
    Admitting,  // Its first record is not durable yet.
    Awaited,    // In transition: it must reregister or be marked unreachable.
    Registered,
    Unreachable,
    ShutDown,
    Gone,
  };
  struct Agent {
    Standing standing = Standing::Awaited;
    bool accounted = false;  // It has registered with its tasks.
    SessionId session;       // Invalid while it has none.
    Resources total;         // Without the resources of operations that are pending.
  };
  struct Task {
    AgentId agent;
    Ref<TaskInfo> info;
    TaskState latest = TaskState::Staging;  // The newest state,
    TaskState told = TaskState::Staging;    // and the one reported last, which may be older.
    Uuid uuid;                              // The uuid of that report.
    bool preempted = false;
  };
  struct Offered {
    SessionId session;
    Text role;
    Resources resources;
  };

  // `limits` apply while the registry has none.
  explicit LeaderBooks(RateLimits limits = {}) : first_limits_(std::move(limits)) {}

  // Invalid before the first election.
  [[nodiscard]] NodeId leader() const { return leader_; }
  [[nodiscard]] const std::map<AgentId, Agent>& agents() const { return agents_; }
  [[nodiscard]] const std::map<TaskId, Task>& tasks() const { return tasks_; }
  [[nodiscard]] const std::map<OfferId, Offered>& offers() const { return offers_; }
  // The frameworks that are subscribed or are being admitted, as in their last Subscribe.
  [[nodiscard]] const std::map<FrameworkId, Ref<FrameworkInfo>>& frameworks() const {
    return frameworks_;
  }
  // The frameworks that were removed.
  [[nodiscard]] const std::set<FrameworkId>& removed() const { return removed_; }
  // The registry's, by role.
  [[nodiscard]] const std::map<Text, QuotaConfig>& quotas() const { return quotas_; }
  // The registry's; absent if none were ever set.
  [[nodiscard]] const std::optional<RateLimits>& rate_limits() const { return rate_limits_; }
  // Whether this framework has a rate limit.
  [[nodiscard]] bool limited(FrameworkId framework) const;
  // The framework of this session; invalid if there is none.
  [[nodiscard]] FrameworkId framework(SessionId session) const;
  // As in its last Subscribe; null if it has not subscribed.
  [[nodiscard]] Ref<FrameworkInfo> info(FrameworkId framework) const;

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The RegisterAgent or Subscribe of a session.
  struct Greeting {
    std::vector<RegisterAgent::Running> tasks;
    Resources total;
    Ref<FrameworkInfo> info;
    std::vector<PreemptedTask> preempted;
  };
  // An operation that was sent to an agent.
  struct Converted {
    AgentId agent;
    Resources from;
  };

  void begin(const Elected& elected, NodeId leader);
  void hear(const Event& event);
  void hear(const Update& message, SessionId session);
  void hear(const OperationStatus& outcome, SessionId session);
  void hear(std::uint64_t stored);
  void say(const Want& want);
  void welcome(AgentId agent, SessionId session);
  void launch(FrameworkId framework, const Ref<TaskInfo>& task);
  void apply(const Record& record);
  void stage(const Record& record);
  void close(SessionId session);
  void drop_tasks(AgentId agent);
  void convert(const ApplyOperation& operation, SessionId session);
  void forget(const AckForward& ack, SessionId session);
  void answer(const std::vector<OfferId>& offers, SessionId session);

  NodeId leader_;
  Epoch epoch_;
  std::map<std::uint64_t, Ref<Record>> staged_;
  std::map<Text, QuotaConfig> quotas_;
  std::optional<RateLimits> rate_limits_;
  RateLimits first_limits_;
  std::map<AgentId, Agent> agents_;
  std::map<TaskId, Task> tasks_;
  std::map<OfferId, Offered> offers_;
  std::map<Uuid, Converted> operations_;
  std::map<SessionId, Greeting> greetings_;  // The last of each session.
  std::map<SessionId, AgentId> agent_sessions_;
  std::map<SessionId, FrameworkId> framework_sessions_;
  std::map<FrameworkId, Ref<FrameworkInfo>> frameworks_;
  std::set<FrameworkId> removed_;
};

}  // namespace meseta
