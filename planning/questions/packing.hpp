// Packing is a state of a cluster from which agents are removed, so that their tasks need others.
//
// A task goes to the first agent with room: first among those with reservations for its role, then
// among all. Agents without cards come first, and then the fullest agents. The
// largest tasks go first. If some find no room, a mixed order is tried too, as tasks of one shape
// can use up one resource of many agents and strand the others. The better result counts.
//
// So each result is a valid placement, but a task without a place is no proof that none exists. The
// cost of a removal depends on its agents and tasks, not on the size of the cluster.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "planning/questions/cluster_state.hpp"
#include "planning/questions/free_tree.hpp"
#include "planning/questions/quota_books.hpp"

namespace meseta::cli::planning {

class Packing {
 public:
  struct Move {
    std::uint32_t task = 0;
    std::uint32_t agent = kNowhere;
    std::string_view why;  // It has no agent: `no-cpus`, `quota-limit` and so on.
  };
  struct Moves {
    std::vector<Move> all;
    std::uint64_t unplaced = 0;
  };

  // The state must outlive the packing, and must not change.
  explicit Packing(const ClusterState& state);

  // Begins with the state, whatever was removed before. Places the tasks of these agents, and those
  // that have no agent. The second order is not tried if the first leaves at most `tolerated`
  // tasks.
  Moves remove(std::span<const std::uint32_t> agents, std::uint64_t tolerated = 0);

  // The agents that were removed or got tasks.
  [[nodiscard]] std::span<const std::uint32_t> changed() const { return changed_; }
  [[nodiscard]] bool open(std::uint32_t agent) const { return open_[agent]; }
  [[nodiscard]] const Resources& free(std::uint32_t agent) const { return free_[agent]; }
  [[nodiscard]] const QuotaBooks& books() const { return books_; }
  [[nodiscard]] const Limits& max_offer() const { return max_offer_; }

 private:
  // The agents in which a role searches. That of `*` has all, the others those with reservations.
  struct Row {
    std::string role;
    std::vector<std::uint32_t> agents;
    FreeTree tree;
  };
  struct Seat {
    std::uint32_t row;
    std::uint32_t place;
  };
  // Agents only fill up during a removal, so a search goes on where the one before it has ended.
  struct Search {
    FreeTree::Amounts needs{};
    std::uint32_t rank = 0;  // In the order of sizes.
    bool difficult = false;  // It keeps its rank in the mixed order.
    std::array<std::size_t, 2>
        first{};  // In the state: in the row of the role, and in that of all.
    std::array<std::size_t, 2> next{};
    std::uint64_t removal = 0;  // For which `next` holds.
  };

  void add_rows();
  void add_row(const std::string& role, std::vector<std::uint32_t> agents);
  void add_searches();
  [[nodiscard]] std::array<std::uint32_t, 2> rows_of(const ClusterState::Shape& shape) const;
  void show(std::uint32_t agent);
  void touch(std::uint32_t agent);
  void undo();
  Moves attempt(std::span<const std::uint32_t> agents, const std::vector<std::uint32_t>& tasks);
  Move place(std::uint32_t task);
  std::optional<Resources> find(std::uint32_t shape, const Row& row, std::size_t& next) const;
  [[nodiscard]] std::string_view forbids(std::uint32_t tenant, const Resources& taken) const;

  const ClusterState& state_;
  QuotaBooks books_;
  Limits max_offer_;
  std::vector<Resources> first_free_;  // By agent, like the next five.
  std::vector<Resources> free_;
  std::vector<bool> open_;
  std::vector<bool> touched_;
  std::vector<std::vector<Seat>> seats_;
  std::vector<std::vector<std::uint32_t>> tasks_of_;
  std::vector<std::uint32_t> unplaced_;
  std::vector<Row> rows_;
  std::vector<std::uint32_t> row_of_;  // By tenant. kNowhere: it has no reservations.
  std::vector<Search> searches_;       // By shape.
  std::vector<std::uint32_t> changed_;
  std::uint64_t removals_ = 0;
};

}  // namespace meseta::cli::planning
