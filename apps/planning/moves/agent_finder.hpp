// AgentFinder finds an agent that admits a task, without examining every agent.
//
// A task goes to the first agent with enough free resources. The agents with reservations for the
// task's role are searched first, and then all agents. Agents without GPUs come first in the search
// order, and within that the agents that were fullest in the ClusterState. Spare agents come last.
// The search skips:
//
//  1. agents with too few free resources, using a FreeTree;
//  2. agents that have been found never to suit tasks with the same constraints;
//  3. the remaining agents of a zone, or of another place, once a rule forbids one agent there;
//  4. agents that the last search for the same shape has passed, as long as nothing was freed.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "planning/moves/arrangement.hpp"
#include "planning/questions/free_tree.hpp"

namespace meseta::planning {

class AgentFinder {
 public:
  // A set of agents, with one bit for each position in the search order of all agents.
  using Bits = std::vector<std::uint64_t>;

  // Groups the agents into places by their value of one property. Place 0 holds the agents that
  // lack the property.
  struct Places {
    std::vector<std::uint32_t> of_agent;
    std::uint32_t count = 1;
    bool single = true;  // True if every place other than place 0 has only one agent.
    // The agents of each place. It is empty if `single` is true or there are too many places.
    std::vector<Bits> members;
  };
  struct Traits {
    FreeTree::Amounts needs{};
    // The shape's position in the order of placement. Shapes with fewer agents to choose from come
    // first, and then larger shapes.
    std::uint32_t rank = 0;
    // True if the shape is too large or too constrained to fit into the gaps that other tasks
    // leave.
    bool difficult = false;
    // True if an agent that forbids the shape may allow it after other tasks have been placed,
    // because of an affinity or spread rule.
    bool may_unblock = false;
  };

  explicit AgentFinder(const Arrangement& cluster);

  void mark_stale(std::uint32_t agent);
  // Makes all searches start from the first agent again. Call it when agents may have more free
  // resources than before.
  void reset_searches() { ++epoch_; }

  // Starts tracking which agents have enough free resources for `shape`. This speeds up a shape
  // whose search often starts over. Only one shape is tracked at a time.
  void track_shape(std::uint32_t shape);

  [[nodiscard]] std::uint32_t find(std::uint32_t shape);
  // Returns the kind of quota that made the latest search for `shape` fail, or an empty string.
  [[nodiscard]] std::string_view refusal(std::uint32_t shape) const {
    return searches_[shape].refusal;
  }
  // Calls `enough` for each agent that might admit `shape` if the agent's tasks of lower priority
  // were preempted, until `enough` returns true. `enough` must leave the cluster unchanged. The
  // search starts at `position` and wraps around, and `position` is updated to where it stopped.
  void each_with_victims(std::uint32_t shape, std::size_t& position,
                         const std::function<bool(std::uint32_t agent)>& enough);

  [[nodiscard]] const Traits& traits(std::uint32_t shape) const { return searches_[shape].traits; }
  // Returns true if the shape may preempt, and the state has a task that could be its victim.
  [[nodiscard]] bool outranks_any(std::uint32_t shape) const;
  // Returns, for each resource, the largest amount that any one agent has free for the shape.
  [[nodiscard]] FreeTree::Amounts largest(std::uint32_t shape);
  [[nodiscard]] const Places& places(const std::string& per);
  // Returns all agents in search order.
  [[nodiscard]] const std::vector<std::uint32_t>& agents() const { return rows_[0].agents; }

 private:
  // The agents that are searched for one role, in search order. The row for `*` has all agents, and
  // each other row has the agents with reservations for its role.
  struct Row {
    std::string role;
    std::vector<std::uint32_t> agents;
    FreeTree tree;
  };
  // The position of an agent in one row.
  struct Position {
    std::uint32_t row;
    std::uint32_t index;
    // True if the role's reservations on this agent are fully used in the ClusterState.
    bool used_up;
  };
  // The set of agents whose amounts in a FreeTree are out of date.
  struct Stale {
    std::vector<bool> listed;
    std::vector<std::uint32_t> agents;

    explicit Stale(std::size_t all);
    void add(std::uint32_t agent);
    template <class Visit>
    void take(Visit visit);
  };
  // Holds what each agent would have free without its tasks below `priority`. Most agents change
  // several times before a search reaches them, so a changed agent is marked as unbounded in the
  // tree, and its amounts are computed only when a search gets there.
  struct Level {
    Priority priority;
    FreeTree tree;
    Stale stale;
    // For each position, true if the agent's amounts in `tree` have not been computed yet.
    std::vector<bool> unbounded;
  };
  struct Search {
    Traits traits;
    Bits* suitable = nullptr;
    // The positions at which the search resumes, in the role's row and in the row of all agents.
    std::array<std::size_t, 2> next{};
    std::uint64_t epoch = 0;  // The value of `epoch_` for which `next` is valid.
    std::string_view refusal;
  };
  struct Sweep {
    std::uint32_t shape;
    const FreeTree& tree;
    bool preempting;
    // The agents that are still candidates. If it is empty, all suitable agents are candidates.
    Bits left = {};
    placement::RuleViolation violation = {};  // The most recent rule violation in this sweep.
    const Places* places = nullptr;           // The places that the rule of `violation` compares.
  };
  using FilterKey = std::tuple<std::uint32_t, std::uint32_t, std::vector<std::string>>;

  void add_rows();
  void add_row(const std::string& role, std::vector<std::uint32_t> agents);
  void add_searches();
  void refresh();
  void note_open(std::uint32_t agent);
  Level& level_of(Priority priority);
  void set_bound(Level& level, std::size_t position);
  Bits& suitable(std::uint32_t shape);
  std::size_t next_allowed(Sweep& sweep, std::size_t from, std::size_t end);
  void skip_place(Sweep& sweep, placement::RuleViolation violation, std::uint32_t agent);
  bool victims_can_resolve(std::uint32_t shape, placement::RuleViolation violation);
  std::uint32_t find_reserved(std::uint32_t shape);

  const Arrangement& cluster_;
  const ClusterState& state_;
  std::vector<Row> rows_;
  // Each agent's positions in the rows. The first position is in the row of all agents.
  std::vector<std::vector<Position>> positions_;
  // Each tenant's index in `rows_`, or kNowhere if the tenant's role has no reservations.
  std::vector<std::uint32_t> row_of_;
  Stale stale_;
  std::vector<Level> levels_;
  std::vector<Search> searches_;  // The search state of each shape.
  std::vector<Priority> lowest_;  // The lowest priority among the tasks of each kind.
  Priority lowest_of_all_ = kPriorityMax;
  std::map<std::pair<std::uint32_t, placement::RuleViolation>, Priority> lowest_selected_;
  std::map<FilterKey, Bits> filters_;
  std::map<std::string, Places> places_;
  std::uint32_t tracked_shape_ = kNowhere;
  Bits open_;  // The open agents, as of the latest refresh of any tree.
  Bits
      with_capacity_;  // The agents that have enough free resources for the shape `tracked_shape_`.
  std::uint64_t epoch_ = 0;
};

}  // namespace meseta::planning
