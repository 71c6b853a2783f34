#include "model/scenario/longest_chain.hpp"

#include <algorithm>
#include <string>

#include "engine/resources/text_cursor.hpp"
#include "services/graph_walk.hpp"

namespace meseta {

namespace {

constexpr Duration kChainLengthMax = days(36'500);
constexpr std::size_t kCycleNamesMax = 10;

// Walks the whole graph, starting from an artificial root node that has an edge to every job.
services::GraphWalk walk_jobs(const JobGraph& graph) {
  const std::size_t root = graph.nodes.size();
  std::vector<services::GraphEdge> edges;
  for (std::size_t node = 0; node < root; ++node) {
    edges.emplace_back(root, node);
    for (const std::uint32_t next : graph.nodes[node].dependents) edges.emplace_back(node, next);
  }
  return services::walk_graph(root + 1, edges, root);
}

std::string job_cycle_text(const JobGraph& graph, const std::vector<std::size_t>& cycle) {
  std::string text;
  for (std::size_t i = 0; i < std::min(cycle.size(), kCycleNamesMax); ++i) {
    if (i > 0) text += " after ";
    text += quote_input(graph.nodes[cycle[cycle.size() - 1 - i]].job->name);
  }
  return cycle.size() > kCycleNamesMax ? text + " and so on" : text;
}

}  // namespace

Result<LongestChain> longest_chain(const JobGraph& graph) {
  const services::GraphWalk walk = walk_jobs(graph);
  if (!walk.cycle.empty()) {
    return refuse("there is a cycle: " + job_cycle_text(graph, walk.cycle) +
                  "; expected an order in which all jobs can start");
  }
  constexpr std::uint32_t kNone = UINT32_MAX;
  std::vector<std::uint32_t> before(graph.nodes.size(), kNone);
  std::vector<Duration> starts;
  starts.reserve(graph.nodes.size());
  for (const JobGraph::Node& node : graph.nodes) starts.push_back(node.job->submit);
  LongestChain chain;
  std::uint32_t last = kNone;
  for (std::size_t i = walk.finished.size(); i-- > 0;) {
    const auto node = static_cast<std::uint32_t>(walk.finished[i]);
    if (graph.nodes[node].duration > kChainLengthMax - starts[node]) {
      return refuse(quote_input(graph.nodes[node].job->name) +
                    " would end after more than 100 years; expected a shorter chain");
    }
    const Duration end = starts[node] + graph.nodes[node].duration;
    if (end >= chain.end) {
      chain.end = end;
      last = node;
    }
    for (const std::uint32_t next : graph.nodes[node].dependents) {
      const Duration start = end + graph.nodes[next].job->think;
      if (start < starts[next]) continue;
      starts[next] = start;
      before[next] = node;
    }
  }
  for (; last != kNone; last = before[last]) chain.nodes.push_back(last);
  std::reverse(chain.nodes.begin(), chain.nodes.end());
  return chain;
}

Result<LongestChain> longest_chain(std::span<const TraceJob> jobs) {
  JobGraph graph;
  for (const TraceJob& job : jobs) graph.add(job);
  for (std::uint32_t job = 0; job < jobs.size(); ++job) {
    for (const std::uint32_t other : jobs[job].after) graph.nodes[other].dependents.push_back(job);
  }
  return longest_chain(graph);
}

}  // namespace meseta
