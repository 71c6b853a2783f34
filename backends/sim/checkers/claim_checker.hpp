// ClaimChecker checks that a custom SchedulerPolicy reacts to the end of a task.
//
// After the policy is told that a task has finished, failed or was killed, its claims() must not
// list that task when the driver reconciles more than kGrace later. The reconciliation would be
// answered with a different task state, which would hide that the policy has ignored the first
// update.
//
// Task states that only the master reports are not checked, because the task can still be running
// in those states.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class World;

class ClaimChecker final : public Checker {
 public:
  // The time for which a policy may delay its reaction to an update.
  static constexpr Duration kGrace = minutes(1);

  explicit ClaimChecker(const World& world) : world_(world) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  struct End {
    AgentId agent;
    TaskState state = TaskState::Finished;
    Time reported_at;
  };
  struct Process {
    std::uint32_t framework = 0;
    SessionId session;  // The session of the last subscription.
  };

  [[nodiscard]] bool has_own_tasks(std::uint32_t framework) const;
  [[nodiscard]] bool is_claimed(std::uint32_t framework, const Text& task, AgentId agent) const;
  void note_update(std::uint32_t framework, const StatusUpdate& status, Time now);
  void check_ends(std::uint32_t framework, NodeId node, Time now);

  const World& world_;
  std::map<NodeId, Process> processes_;  // The scheduler processes that run a custom policy.
  // The tasks that a policy still claimed after it was told of their end, keyed by framework index
  // and task name.
  std::map<std::pair<std::uint32_t, Text>, End> ends_;
};

}  // namespace meseta
