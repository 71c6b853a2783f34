#include "services/graph_walk.hpp"

#include <algorithm>
#include <boost/graph/compressed_sparse_row_graph.hpp>
#include <boost/graph/depth_first_search.hpp>

namespace meseta::services {

namespace {

// This graph type keeps vertices and edges in vectors, so the search order does not depend on
// memory addresses.
using NumberGraph = boost::compressed_sparse_row_graph<>;

struct GraphWalker : boost::default_dfs_visitor {
  GraphWalker(GraphWalk& notes, std::vector<std::size_t>& way) : walk(&notes), path(&way) {}

  void discover_vertex(std::size_t vertex, const NumberGraph&) const {
    if (!path->empty()) walk->reached.push_back(vertex);
    path->push_back(vertex);
  }
  void finish_vertex(std::size_t vertex, const NumberGraph&) const {
    path->pop_back();
    if (!path->empty()) walk->finished.push_back(vertex);
  }
  void back_edge(NumberGraph::edge_descriptor edge, const NumberGraph& graph) const {
    if (!walk->cycle.empty()) return;
    const std::size_t first = boost::target(edge, graph);
    walk->cycle.assign(std::find(path->begin(), path->end(), first), path->end());
    walk->cycle.push_back(first);
  }

  GraphWalk* walk;
  std::vector<std::size_t>* path;
};

}  // namespace

GraphWalk walk_graph(std::size_t vertices, std::span<const GraphEdge> edges, std::size_t root) {
  const NumberGraph graph(boost::edges_are_unsorted_multi_pass, edges.begin(), edges.end(),
                          vertices);
  GraphWalk notes;
  std::vector<std::size_t> path;
  std::vector<boost::default_color_type> colours(vertices, boost::white_color);
  boost::depth_first_visit(graph, root, GraphWalker(notes, path), colours.data());
  return notes;
}

}  // namespace meseta::services
