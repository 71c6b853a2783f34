// AgentFinder is the search for an agent that admits a task, without a look at each agent.
//
// A task goes to the first agent with room: first among those with reservations for its role, then
// among all. Agents without cards come first, and then those that were the fullest in the state.
// Spare agents are last. The search skips
//
//  1. agents with too little, by a FreeTree;
//  2. agents that have turned out never to suit tasks with the same constraints;
//  3. the rest of a zone, or another place, in which a rule has forbidden one agent;
//  4. agents that the last search for the shape has passed, as long as agents only fill up.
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
  using Bits = std::vector<std::uint64_t>;  // By position in the row of all agents.

  // The agents by their value of a property. Place 0 has those that lack it.
  struct Places {
    std::vector<std::uint32_t> of_agent;
    std::uint32_t count = 1;
    bool single = true;         // No other place has two agents.
    std::vector<Bits> members;  // Empty if there are many places.
  };
  struct Traits {
    FreeTree::Amounts needs{};
    std::uint32_t rank = 0;  // Tasks with fewer agents to choose from are first, then larger ones.
    bool difficult = false;  // It does not fit into the gaps of other tasks.
    bool wavers = false;     // An agent that forbids it can allow it when other tasks are placed.
  };

  explicit AgentFinder(const Arrangement& cluster);

  void touch(std::uint32_t agent);
  // Agents may have more room than before.
  void start_over() { ++epoch_; }

  // Keeps track of the agents with enough for one shape, whose search often starts over.
  void focus(std::uint32_t shape);

  [[nodiscard]] std::uint32_t find(std::uint32_t shape);
  // The quota that has ended the latest search for the shape, or empty.
  [[nodiscard]] std::string_view refusal(std::uint32_t shape) const {
    return searches_[shape].refusal;
  }
  // Visits the agents that might admit the shape without their tasks of a lower priority, until
  // `enough` returns true. It must leave the cluster as it is. `position` is where the round
  // begins, and gets where it has ended.
  void each_with_victims(std::uint32_t shape, std::size_t& position,
                         const std::function<bool(std::uint32_t agent)>& enough);

  [[nodiscard]] const Traits& traits(std::uint32_t shape) const { return searches_[shape].traits; }
  // Whether the shape preempts, and the state has a task that could be its victim.
  [[nodiscard]] bool outranks_any(std::uint32_t shape) const;
  // The most that any agent has free for the shape, of each resource.
  [[nodiscard]] FreeTree::Amounts largest(std::uint32_t shape);
  [[nodiscard]] const Places& places(const std::string& per);
  // In the order of the search.
  [[nodiscard]] const std::vector<std::uint32_t>& agents() const { return rows_[0].agents; }

 private:
  // The agents in which a role searches. That of `*` has all, the others those with reservations.
  struct Row {
    std::string role;
    std::vector<std::uint32_t> agents;
    FreeTree tree;
  };
  // Where an agent is in a row.
  struct Position {
    std::uint32_t row;
    std::uint32_t index;
    bool used_up;  // In the state, nothing is free of the role's reservations.
  };
  // Agents whose amounts in a tree are out of date.
  struct Stale {
    std::vector<bool> listed;
    std::vector<std::uint32_t> agents;

    explicit Stale(std::size_t all);
    void add(std::uint32_t agent);
    template <class Visit>
    void take(Visit visit);
  };
  // What would be free without the tasks below one priority. Most agents change several times
  // before a search reaches them, so until then the tree has no bound for a changed agent.
  struct Level {
    Priority priority;
    FreeTree tree;
    Stale stale;
    std::vector<bool> unbounded;  // By position.
  };
  struct Search {
    Traits traits;
    Bits* suitable = nullptr;
    std::array<std::size_t, 2> next{};  // In the row of the role, and in that of all.
    std::uint64_t epoch = 0;            // For which `next` holds.
    std::string_view refusal;
  };
  struct Sweep {
    std::uint32_t shape;
    const FreeTree& tree;
    bool preempting;
    Bits left = {};                           // Empty: all that are suitable.
    placement::RuleViolation violation = {};  // The latest one.
    const Places* places = nullptr;           // Those that the rule of `violation` compares.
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
  bool victims_can_end(std::uint32_t shape, placement::RuleViolation violation);
  std::uint32_t find_reserved(std::uint32_t shape);

  const Arrangement& cluster_;
  const ClusterState& state_;
  std::vector<Row> rows_;
  std::vector<std::vector<Position>> positions_;  // By agent. The first is in the row of all.
  std::vector<std::uint32_t> row_of_;             // By tenant. kNowhere: it has no reservations.
  Stale stale_;
  std::vector<Level> levels_;
  std::vector<Search> searches_;  // By shape.
  std::vector<Priority> lowest_;  // By kind.
  Priority lowest_of_all_ = kPriorityMax;
  std::map<std::pair<std::uint32_t, placement::RuleViolation>, Priority> lowest_selected_;
  std::map<FilterKey, Bits> filters_;
  std::map<std::string, Places> places_;
  std::uint32_t focused_ = kNowhere;
  Bits open_;   // As of the latest refresh of any tree.
  Bits roomy_;  // For the focused shape.
  std::uint64_t epoch_ = 0;
};

}  // namespace meseta::planning
