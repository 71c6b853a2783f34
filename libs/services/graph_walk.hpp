// GraphWalk is the result of a depth-first search of a directed graph. Boost.Graph is slow to
// compile, so it is used only here, both for the dependencies of services and for the dependencies
// of simulated jobs.
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

namespace meseta::services {

// An edge from the first vertex to the second vertex.
using GraphEdge = std::pair<std::size_t, std::size_t>;

struct GraphWalk {
  // The vertices in the order in which the search discovered them, without the root.
  std::vector<std::size_t> reached;
  // The vertices in the order in which the search finished them, without the root. If the graph has
  // no cycle, each vertex comes after all vertices that it leads to.
  std::vector<std::size_t> finished;
  // The first cycle that the search found, or empty. The list begins and ends with the same vertex.
  std::vector<std::size_t> cycle;
};

// Searches the graph depth-first from `root`, following the edges of each vertex in the order
// given. It takes linear time and does not use recursion.
[[nodiscard]] GraphWalk walk_graph(std::size_t vertices, std::span<const GraphEdge> edges,
                                   std::size_t root);

}  // namespace meseta::services
