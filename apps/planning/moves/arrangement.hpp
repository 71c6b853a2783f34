// Arrangement is a cluster that can be changed, and changed back: which agents it has, and which
// task runs where. It allows only what resources, quotas and placement rules allow.
//
// Agents, shapes and tasks have the indices of the state, and new tasks follow. A change costs the
// same in a cluster of any size. moves.hpp has place(), drain() and lose(), which take many steps.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "placement/rule_index.hpp"
#include "planning/moves/plan_budgets.hpp"
#include "planning/questions/cluster_state.hpp"
#include "planning/questions/quota_books.hpp"

namespace meseta::planning {

class AgentFinder;

class Arrangement {
 public:
  using Mark = std::size_t;

  // It is told during a change, also of a roll-back, and must look at the agent only afterwards.
  class Watcher {
   public:
    virtual ~Watcher() = default;
    // `change` is 1 or -1.
    virtual void task_counted(std::uint32_t shape, std::uint32_t agent, int change) = 0;
    virtual void agent_changed(std::uint32_t agent) = 0;
  };

  // The state must outlive the arrangement, and must not change. Its spare agents begin as gone.
  explicit Arrangement(const ClusterState& state);
  Arrangement(const Arrangement&) = delete;
  Arrangement& operator=(const Arrangement&) = delete;
  ~Arrangement();

  [[nodiscard]] const ClusterState& state() const { return state_; }
  [[nodiscard]] bool has_rules() const { return has_rules_; }
  // It counts tasks only if there are rules.
  [[nodiscard]] const placement::RuleIndex& rule_index() const { return rule_index_; }
  [[nodiscard]] const QuotaBooks& books() const { return books_; }
  [[nodiscard]] const Limits& max_offer() const { return max_offer_; }
  [[nodiscard]] AgentFinder& finder() { return *finder_; }
  void set_watcher(Watcher* watcher) { watcher_ = watcher; }

  [[nodiscard]] bool gone(std::uint32_t agent) const {
    return rule_index_.standing(agent) == placement::Standing::Gone;
  }
  // An agent that the scenario has cordoned is open, but only to tasks that tolerate that.
  [[nodiscard]] bool open(std::uint32_t agent) const { return agents_[agent].open; }
  // Both are valid only for open agents.
  [[nodiscard]] const Resources& free(std::uint32_t agent) const { return agents_[agent].free; }
  [[nodiscard]] Resources usable(std::uint32_t agent, const std::string& role) const;
  [[nodiscard]] bool reserves(std::uint32_t agent) const { return agents_[agent].reserves; }
  // How many more tasks `tasks_max` allows.
  [[nodiscard]] std::optional<std::uint32_t> slots(std::uint32_t agent) const;
  // Each change can invalidate the span.
  [[nodiscard]] std::span<const std::uint32_t> tasks_on(std::uint32_t agent) const {
    return agents_[agent].tasks;
  }

  [[nodiscard]] std::uint32_t agent_of(std::uint32_t task) const { return tasks_[task].agent; }
  // The agent that it has left, while it has no other.
  [[nodiscard]] std::uint32_t origin_of(std::uint32_t task) const { return tasks_[task].origin; }
  // The only agent for a task with `every_agent` that has none. kNowhere for other tasks.
  [[nodiscard]] std::uint32_t home_of(std::uint32_t task) const;
  [[nodiscard]] std::uint32_t shape_of(std::uint32_t task) const { return tasks_[task].shape; }
  // That of what it holds now. Until a task moves, its replacement can have another.
  [[nodiscard]] std::uint32_t held_shape_of(std::uint32_t task) const;
  [[nodiscard]] const placement::Rules& rules_of(std::uint32_t task) const {
    return state_.rules(state_.shapes[shape_of(task)].kind);
  }
  [[nodiscard]] const std::vector<PlanBudget>& budgets() const { return all_budgets_; }
  // Indices in budgets().
  [[nodiscard]] std::span<const std::uint32_t> budgets_of(std::uint32_t task) const {
    return budgets_[state_.shapes[shape_of(task)].kind];
  }
  // How many more of its tasks may be evicted. Each that has no new agent yet counts.
  [[nodiscard]] std::int64_t budget_left(std::uint32_t budget) const { return left_[budget]; }
  // Returns the budget that is the `at_least` of the task's service, or kNowhere.
  [[nodiscard]] std::uint32_t at_least_of(std::uint32_t task) const;
  // Returns true if any budget is the `at_least` of a service.
  [[nodiscard]] bool has_at_least() const { return has_at_least_; }
  // One shape for each kind of task with `every_agent`.
  [[nodiscard]] std::span<const std::uint32_t> every_agent_shapes() const { return everywhere_; }

  [[nodiscard]] std::optional<placement::RuleViolation> violation(std::uint32_t shape,
                                                                  std::uint32_t agent) const;
  // The free resources that a task would take, whatever rules and quotas say.
  [[nodiscard]] std::optional<Resources> cut(std::uint32_t shape, std::uint32_t agent) const;
  // `max-offer`, `quota-limit`, `quota-guarantee`, or empty.
  [[nodiscard]] std::string_view forbids(std::uint32_t shape, const Resources& taken) const;
  [[nodiscard]] bool admits(std::uint32_t shape, std::uint32_t agent) const;
  // An agent that admits the shape, see agent_finder.hpp. kNowhere only if none does.
  [[nodiscard]] std::uint32_t find(std::uint32_t shape);

  // It has no agent yet.
  std::uint32_t new_task(std::uint32_t shape, std::uint32_t home = kNowhere);
  // The task must have no agent. False, and no change, if this one does not admit it.
  bool put(std::uint32_t task, std::uint32_t agent);
  // The same for an agent that is known to admit it.
  void put_admitted(std::uint32_t task, std::uint32_t agent);
  // Whatever its budgets say.
  void evict(std::uint32_t task);
  // Undoes an eviction, whatever the rules say. No new task must have come to the agent since.
  void put_back(std::uint32_t task);
  // The agent gets no more tasks, whatever they tolerate. It still counts for `spread`.
  void cordon(std::uint32_t agent);
  // Cordons it. Its tasks with `every_agent` end, and the others are evicted.
  void clear(std::uint32_t agent);
  // Clears it, and it is gone.
  void remove(std::uint32_t agent);
  // An agent that is gone joins, and gets its tasks with `every_agent`. False if one has no room.
  bool add(std::uint32_t agent);

  [[nodiscard]] Mark mark() const { return journal_.size(); }
  // Later marks become invalid.
  void roll_back(Mark mark);
  // The agents that have changed, in increasing order.
  [[nodiscard]] std::vector<std::uint32_t> changed_since(Mark mark) const;

 private:
  struct Agent {
    Resources free;
    std::vector<std::uint32_t> tasks;
    std::optional<std::uint32_t> tasks_max;
    bool open = false;
    bool counted = false;  // Its reservations count for quotas.
    bool reserves = false;
  };
  struct Task {
    std::uint32_t shape = 0;
    std::uint32_t agent = kNowhere;
    std::uint32_t origin = kNowhere;
    std::uint32_t position = 0;  // In Agent::tasks.
    std::uint32_t home = kNowhere;
  };
  struct Status {
    placement::Standing standing = placement::Standing::Open;
    bool open = false;
    bool counted = false;
  };
  // With the values from before it.
  struct Change {
    enum class Kind : std::uint8_t { Made, Moved, Free, Held, Status };

    Kind kind;
    Status status = {};
    std::uint32_t agent = kNowhere;
    std::uint32_t task = kNowhere;
    Task before = {};
  };

  void add_agents();
  void add_tasks();
  [[nodiscard]] std::optional<Resources> grant(std::uint32_t shape, std::uint32_t agent) const;
  void hold(std::uint32_t task, std::uint32_t agent, Resources taken);
  void enter(std::uint32_t task, std::uint32_t agent);
  void leave(std::uint32_t task, std::uint32_t origin);
  void set_task(std::uint32_t task, const Task& now);
  void update_free(std::uint32_t agent, std::uint32_t task);
  void change_free(std::uint32_t agent, Resources free);
  void set_free(std::uint32_t agent, Resources free);
  void change_status(std::uint32_t agent, Status status);
  void set_status(std::uint32_t agent, Status status);

  const ClusterState& state_;
  bool has_rules_;
  bool has_replacements_ = false;
  bool has_at_least_ = false;
  placement::RuleIndex rule_index_;
  QuotaBooks books_;
  Limits max_offer_;
  std::vector<Agent> agents_;
  std::vector<Resources> totals_;  // By class.
  std::vector<Task> tasks_;
  std::vector<Resources> held_;                      // By task.
  std::vector<std::vector<std::uint32_t>> budgets_;  // By kind.
  std::vector<std::int64_t> left_;                   // By budget.
  std::vector<PlanBudget> all_budgets_;
  std::vector<std::uint32_t> everywhere_;
  std::vector<Change> journal_;
  std::vector<Resources> saved_;  // For each change of the kinds Free and Held.
  std::unique_ptr<AgentFinder> finder_;
  Watcher* watcher_ = nullptr;
};

}  // namespace meseta::planning
