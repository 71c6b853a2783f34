// GraphWalk is a depth-first search of a directed graph. Boost.Graph compiles slowly, so the
// dependencies of services and those of simulated jobs share this one use of it.
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace meseta::services {

using GraphEdge = std::pair<std::size_t, std::size_t>;  // From, to.

struct GraphWalk {
  std::vector<std::size_t> reached;   // Without the root, like `finished`.
  std::vector<std::size_t> finished;  // Without a cycle, each is after all that it leads to.
  std::vector<std::size_t> cycle;     // The first one. It ends with the vertex that it begins with.
};

// Follows the edges of a vertex in their order. Takes linear time, and no stack.
[[nodiscard]] GraphWalk walk_graph(std::size_t vertices, std::span<const GraphEdge> edges,
                                   std::size_t root);

}  // namespace meseta::services
