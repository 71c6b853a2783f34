// LeaderBooks tracks what the leading master must know, based on the messages that it has received
// and sent.
//
// Checkers use the books to decide whether an answer or an offer of the master is correct. The
// books are a second, simple version of the master's tables. They are built from outside: from the
// registry that the master loaded, the messages that it handled, and the messages that it sent.
// Where the effect of a message is uncertain, as for a call in the queue of a rate limit, the books
// contain less than the master's tables, never more.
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
    Admitting,  // The agent's first registry record is not durable yet.
    Awaited,    // The agent must either reregister or be marked unreachable.
    Registered,
    Unreachable,
    ShutDown,
    Gone,
  };
  struct Agent {
    Standing standing = Standing::Awaited;
    // True if the agent has registered with this leader and reported its tasks.
    bool accounted = false;
    SessionId session;  // Invalid while the agent is not connected.
    // The agent's resources, without those that pending operations are converting.
    Resources total;
  };
  struct Task {
    AgentId agent;
    Ref<TaskInfo> info;
    TaskState latest = TaskState::Staging;  // The newest known state of the task.
    // The state in the last reported update. It can be older than `latest`.
    TaskState told = TaskState::Staging;
    Uuid uuid;  // The uuid of the last reported update.
    bool preempted = false;
  };
  struct Offered {
    SessionId session;
    Text role;
    Resources resources;
  };

  // `limits` are the rate limits that apply as long as the registry has none.
  explicit LeaderBooks(RateLimits limits = {}) : first_limits_(std::move(limits)) {}

  // Returns the node of the most recently elected leader. It is invalid before the first election.
  [[nodiscard]] NodeId leader() const { return leader_; }
  [[nodiscard]] const std::map<AgentId, Agent>& agents() const { return agents_; }
  [[nodiscard]] const std::map<TaskId, Task>& tasks() const { return tasks_; }
  [[nodiscard]] const std::map<OfferId, Offered>& offers() const { return offers_; }
  // Returns the frameworks that are subscribed or are being admitted, each with the info from its
  // last Subscribe call.
  [[nodiscard]] const std::map<FrameworkId, Ref<FrameworkInfo>>& frameworks() const {
    return frameworks_;
  }
  // Returns the frameworks that the master has removed.
  [[nodiscard]] const std::set<FrameworkId>& removed() const { return removed_; }
  // Returns the quotas that are stored in the registry, by role.
  [[nodiscard]] const std::map<Text, QuotaConfig>& quotas() const { return quotas_; }
  // Returns the rate limits that are stored in the registry, or nothing if none were ever set.
  [[nodiscard]] const std::optional<RateLimits>& rate_limits() const { return rate_limits_; }
  // Returns true if a rate limit applies to the calls of this framework.
  [[nodiscard]] bool limited(FrameworkId framework) const;
  // Returns the framework that has subscribed on this session, or an invalid id if there is none.
  [[nodiscard]] FrameworkId framework(SessionId session) const;
  // Returns the info from the framework's last Subscribe call, or null if the framework has not
  // subscribed.
  [[nodiscard]] Ref<FrameworkInfo> info(FrameworkId framework) const;

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  // The contents of the RegisterAgent or Subscribe message that a session has sent.
  struct Registration {
    std::vector<RegisterAgent::Running> tasks;
    Resources total;
    Ref<FrameworkInfo> info;
    std::vector<PreemptedTask> preempted;
  };
  // An operation that was sent to an agent.
  struct SentOperation {
    AgentId agent;
    Resources from;
  };

  void begin(const Elected& elected, NodeId leader);
  void on_input(const Event& event);
  void on_input(const Update& message, SessionId session);
  void on_input(const OperationStatus& outcome, SessionId session);
  void on_input(std::uint64_t stored);
  void on_output(const Want& want);
  void admit_agent(AgentId agent, SessionId session);
  void launch(FrameworkId framework, const Ref<TaskInfo>& task);
  void apply(const Record& record);
  void stage(const Record& record);
  void close(SessionId session);
  void drop_tasks(AgentId agent);
  void convert(const ApplyOperation& operation, SessionId session);
  void on_acknowledged(const AckForward& ack, SessionId session);
  void remove_offers(const std::vector<OfferId>& offers, SessionId session);

  NodeId leader_;
  Epoch epoch_;
  std::map<std::uint64_t, Ref<Record>> staged_;
  std::map<Text, QuotaConfig> quotas_;
  std::optional<RateLimits> rate_limits_;
  RateLimits first_limits_;
  std::map<AgentId, Agent> agents_;
  std::map<TaskId, Task> tasks_;
  std::map<OfferId, Offered> offers_;
  std::map<Uuid, SentOperation> operations_;
  std::map<SessionId, Registration> registrations_;  // The most recent greeting of each session.
  std::map<SessionId, AgentId> agent_sessions_;
  std::map<SessionId, FrameworkId> framework_sessions_;
  std::map<FrameworkId, Ref<FrameworkInfo>> frameworks_;
  std::set<FrameworkId> removed_;
};

}  // namespace meseta
