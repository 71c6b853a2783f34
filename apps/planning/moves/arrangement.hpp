// Arrangement is a model of a cluster that can be changed and rolled back. It tracks which agents
// exist and which task runs on which agent. It allows only placements that resources, quotas and
// placement rules allow.
//
// Agents, shapes and tasks have the same indices as in the ClusterState, and new tasks get the
// following indices. The cost of a change does not depend on the size of the cluster. For
// operations with many steps, see place(), drain() and lose() in moves.hpp.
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

  // Receives a notification for each change, including those of a roll-back. The calls occur in the
  // middle of a change, so the watcher must not inspect the agent until the change is complete.
  class Watcher {
   public:
    virtual ~Watcher() = default;
    // `change` is 1 if a task of this shape enters the agent, and -1 if it leaves.
    virtual void task_counted(std::uint32_t shape, std::uint32_t agent, int change) = 0;
    virtual void agent_changed(std::uint32_t agent) = 0;
  };

  // `state` must outlive the arrangement, and must not change. The state's spare agents are
  // initially gone, until add() is called for them.
  explicit Arrangement(const ClusterState& state);
  Arrangement(const Arrangement&) = delete;
  Arrangement& operator=(const Arrangement&) = delete;
  ~Arrangement();

  [[nodiscard]] const ClusterState& state() const { return state_; }
  [[nodiscard]] bool has_rules() const { return has_rules_; }
  // Returns the index of placement rules. Tasks are counted in it only if has_rules() is true.
  [[nodiscard]] const placement::RuleIndex& rule_index() const { return rule_index_; }
  [[nodiscard]] const QuotaBooks& quota_ledger() const { return quota_ledger_; }
  [[nodiscard]] const Limits& max_offer() const { return max_offer_; }
  [[nodiscard]] AgentFinder& finder() { return *finder_; }
  void set_watcher(Watcher* watcher) { watcher_ = watcher; }

  [[nodiscard]] bool is_gone(std::uint32_t agent) const {
    return rule_index_.standing(agent) == placement::Standing::Gone;
  }
  // Returns true if the agent takes new tasks. An agent that is cordoned in the scenario counts as
  // open, but admits only tasks that tolerate the cordon.
  [[nodiscard]] bool is_open(std::uint32_t agent) const { return agents_[agent].open; }
  // free() and usable() are valid only for open agents.
  [[nodiscard]] const Resources& free(std::uint32_t agent) const { return agents_[agent].free; }
  [[nodiscard]] Resources usable(std::uint32_t agent, const std::string& role) const;
  [[nodiscard]] bool has_reservations(std::uint32_t agent) const {
    return agents_[agent].has_reservations;
  }
  // Returns how many more tasks the agent's `tasks_max` allows, or nullopt if there is no limit.
  [[nodiscard]] std::optional<std::uint32_t> free_slots(std::uint32_t agent) const;
  // Returns the tasks on the agent. Any change to the arrangement can invalidate the span.
  [[nodiscard]] std::span<const std::uint32_t> tasks_on(std::uint32_t agent) const {
    return agents_[agent].tasks;
  }

  [[nodiscard]] std::uint32_t agent_of(std::uint32_t task) const { return tasks_[task].agent; }
  // Returns the agent from which the task was evicted, as long as the task has no new agent.
  // Otherwise, returns kNowhere.
  [[nodiscard]] std::uint32_t origin_of(std::uint32_t task) const { return tasks_[task].origin; }
  // For an unplaced task with `every_agent`, returns the only agent on which it may run. Returns
  // kNowhere for a task without `every_agent`.
  [[nodiscard]] std::uint32_t home_of(std::uint32_t task) const;
  [[nodiscard]] std::uint32_t shape_of(std::uint32_t task) const { return tasks_[task].shape; }
  // Returns the shape of the resources that the task holds now. Until the task moves, this can
  // differ from shape_of(), which is the shape of its replacement.
  [[nodiscard]] std::uint32_t held_shape_of(std::uint32_t task) const;
  [[nodiscard]] const placement::Rules& rules_of(std::uint32_t task) const {
    return state_.rules(state_.shapes[shape_of(task)].kind);
  }
  [[nodiscard]] const std::vector<PlanBudget>& budgets() const { return all_budgets_; }
  // Returns the disruption budgets that apply to the task, as indices into budgets().
  [[nodiscard]] std::span<const std::uint32_t> budgets_of(std::uint32_t task) const {
    return budgets_[state_.shapes[shape_of(task)].kind];
  }
  // Returns how many more tasks the budget allows to be evicted. Each evicted task counts against
  // the budget until it has a new agent.
  [[nodiscard]] std::int64_t budget_left(std::uint32_t budget) const {
    return evictions_left_[budget];
  }
  // Returns the index of the budget that comes from the `at_least` of the task's service, or
  // kNowhere if there is none.
  [[nodiscard]] std::uint32_t at_least_budget(std::uint32_t task) const;
  // Returns true if any budget comes from a service's `at_least`.
  [[nodiscard]] bool has_at_least() const { return has_at_least_; }
  // Returns one shape for each kind of task that has `every_agent`.
  [[nodiscard]] std::span<const std::uint32_t> every_agent_shapes() const {
    return every_agent_shapes_;
  }

  [[nodiscard]] std::optional<placement::RuleViolation> violation(std::uint32_t shape,
                                                                  std::uint32_t agent) const;
  // Returns the free resources that a task of this shape would take on the agent, or nullopt if it
  // does not fit. Ignores rules and quotas.
  [[nodiscard]] std::optional<Resources> resources_for(std::uint32_t shape,
                                                       std::uint32_t agent) const;
  // Returns the limit that forbids a task of this shape to take `taken`: `max-offer`, `quota-limit`
  // or `quota-guarantee`. Returns an empty string if no limit does.
  [[nodiscard]] std::string_view exceeded_limit(std::uint32_t shape, const Resources& taken) const;
  [[nodiscard]] bool admits(std::uint32_t shape, std::uint32_t agent) const;
  // Returns an agent that admits the shape, or kNowhere only if no agent does. agent_finder.hpp
  // describes the search.
  [[nodiscard]] std::uint32_t find(std::uint32_t shape);

  // Creates a task that has no agent yet, and returns its index.
  std::uint32_t new_task(std::uint32_t shape, std::uint32_t home = kNowhere);
  // Places the task, which must have no agent, on `agent`. Returns false, and changes nothing, if
  // the agent does not admit the task.
  bool put(std::uint32_t task, std::uint32_t agent);
  // Like put(), but skips the checks. The agent must be known to admit the task.
  void put_admitted(std::uint32_t task, std::uint32_t agent);
  // Removes the task from its agent, even if its disruption budgets forbid that.
  void evict(std::uint32_t task);
  // Returns an evicted task to its former agent, without checking the rules. No new task may have
  // been placed on that agent since the eviction.
  void put_back(std::uint32_t task);
  // Closes the agent to all new tasks, whatever they tolerate. The agent still counts for `spread`
  // rules.
  void cordon(std::uint32_t agent);
  // Cordons the agent and empties it. Its tasks with `every_agent` end, and all others are evicted.
  void clear(std::uint32_t agent);
  // Empties the agent like clear(), and then marks it as gone.
  void remove(std::uint32_t agent);
  // Adds an agent that is gone to the cluster, and starts the tasks with `every_agent` on it.
  // Returns false if one of these tasks does not fit.
  bool add(std::uint32_t agent);

  [[nodiscard]] Mark mark() const { return journal_.size(); }
  // Undoes all changes made since `mark`. Marks that were taken later become invalid.
  void roll_back(Mark mark);
  // Returns the agents that have changed since `mark`, in increasing order.
  [[nodiscard]] std::vector<std::uint32_t> changed_since(Mark mark) const;

 private:
  struct Agent {
    Resources free;
    std::vector<std::uint32_t> tasks;
    std::optional<std::uint32_t> tasks_max;
    bool open = false;
    bool counted = false;  // True if the agent's reservations count toward quotas.
    bool has_reservations = false;
  };
  struct Task {
    std::uint32_t shape = 0;
    std::uint32_t agent = kNowhere;
    std::uint32_t origin = kNowhere;
    std::uint32_t position = 0;  // The task's index in Agent::tasks.
    std::uint32_t home = kNowhere;
  };
  struct Status {
    placement::Standing standing = placement::Standing::Open;
    bool open = false;
    bool counted = false;
  };
  // A journal entry for one change. It holds the values from before the change.
  struct Change {
    enum class Kind : std::uint8_t { Created, Moved, Free, Held, Status };

    Kind kind;
    Status status = {};
    std::uint32_t agent = kNowhere;
    std::uint32_t task = kNowhere;
    Task before = {};
  };

  void add_agents();
  void add_tasks();
  [[nodiscard]] std::optional<Resources> try_admit(std::uint32_t shape, std::uint32_t agent) const;
  void assign(std::uint32_t task, std::uint32_t agent, Resources taken);
  void attach(std::uint32_t task, std::uint32_t agent);
  void detach(std::uint32_t task, std::uint32_t origin);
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
  QuotaBooks quota_ledger_;
  Limits max_offer_;
  std::vector<Agent> agents_;
  std::vector<Resources> totals_;  // The total resources of one agent in each class.
  std::vector<Task> tasks_;
  std::vector<Resources> held_;  // The resources that each task holds.
  // The indices of the budgets that apply to each kind of task.
  std::vector<std::vector<std::uint32_t>> budgets_;
  std::vector<std::int64_t>
      evictions_left_;  // The number of evictions that each budget still allows.
  std::vector<PlanBudget> all_budgets_;
  std::vector<std::uint32_t> every_agent_shapes_;
  std::vector<Change> journal_;
  // The old resources for each journal entry of kind Free or Held, in journal order.
  std::vector<Resources> saved_;
  std::unique_ptr<AgentFinder> finder_;
  Watcher* watcher_ = nullptr;
};

}  // namespace meseta::planning
