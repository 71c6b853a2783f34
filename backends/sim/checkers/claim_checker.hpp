// ClaimChecker is the check that a custom SchedulerPolicy acts on the end of a task.
//
// If the policy is told that a task has finished, failed or was killed, claims() must not name the
// task when the driver reconciles more than kGrace later. The answer to that reconciliation is
// another state, which would hide that the policy ignores the first.
//
// The states that only the master reports are left out, because the task can still be running.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class World;

class ClaimChecker final : public Checker {
 public:
  // The time for which a policy can put off the handling of an update.
  static constexpr Duration kGrace = minutes(1);

  explicit ClaimChecker(const World& world) : world_(world) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  struct End {
    AgentId agent;
    TaskState state = TaskState::Finished;
    Time told;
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
  std::map<NodeId, Process> processes_;  // Only the processes of custom policies.
  // The ends after which the policy has still claimed the task, by framework and task.
  std::map<std::pair<std::uint32_t, Text>, End> ends_;
};

}  // namespace meseta
