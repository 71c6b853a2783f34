// PolicyRunner is the scheduler policy that lets a TaskPolicy place the tasks of a load.
//
// The runner answers offers immediately, and suppresses offers while no task is waiting.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "engine/base/lookup.hpp"
#include "model/workload/load_follower.hpp"
#include "model/workload/task_policy.hpp"

namespace meseta {

class PolicyRunner final : public LoadFollower {
 public:
  // `classes` and `census` must outlive the runner.
  PolicyRunner(Options options, std::unique_ptr<Load> load, std::unique_ptr<TaskPolicy> policy,
               AgentClasses& classes, Census& census);

  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  [[nodiscard]] std::string violated() const override { return policy_->violated(); }

 private:
  class OfferRound;

  struct Entry {
    std::list<WaitingTask>::iterator place;
    std::uint32_t demand = 0;
    bool listed = false;
    bool explained = false;
  };

  void on_submitted(std::uint32_t task, std::uint32_t demand) override;
  void on_withdrawn(std::uint32_t task) override;
  void on_ended(std::uint32_t task, AgentId agent, TaskState state, Calls& calls) override;
  Outlook act(Calls& calls) override;

  void unlist(std::uint32_t task);
  void explain_new_waits();
  void explain_waits_before(std::list<WaitingTask>::iterator end);

  std::unique_ptr<TaskPolicy> policy_;
  std::list<WaitingTask> waiting_;
  // For each priority, the position in `waiting_` of the first task with that priority.
  std::map<Priority, std::list<WaitingTask>::iterator, std::greater<>> firsts_;
  std::vector<Entry> entries_;    // The state of each task, indexed by task number.
  std::vector<bool> never_fits_;  // For each demand, true if no agent class can ever run it.
  Lookup<AgentId, std::uint32_t> tasks_on_;
  bool revive_ = false;   // True if a task was submitted that the policy has not seen yet.
  bool revived_ = false;  // True if the runner has revived offers since it last received any.
};

}  // namespace meseta
