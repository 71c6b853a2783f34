// PolicyRunner is the scheduler policy that lets a TaskPolicy place the tasks of a load.
//
// It answers offers at once, and suppresses them while no task waits.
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
  // The first waiting task of each priority.
  std::map<Priority, std::list<WaitingTask>::iterator, std::greater<>> firsts_;
  std::vector<Entry> entries_;  // By task.
  std::vector<bool> hopeless_;  // By demand: too large for every class of agents.
  Lookup<AgentId, std::uint32_t> tasks_on_;
  bool revive_ = false;  // A task has come that the policy has not seen.
  bool asked_ = false;   // It has revived since the last offers.
};

}  // namespace meseta
