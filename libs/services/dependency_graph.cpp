#include "services/dependency_graph.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "services/graph_walk.hpp"
#include "services/job_runs.hpp"

namespace meseta::services {

namespace {

// A directed graph whose vertices are names. The vertex with the empty name is the root, where
// walk() begins.
class NameGraph {
 public:
  NameGraph() { vertex(""); }

  void link(const std::string& from, const std::string& to) {
    const std::size_t source = vertex(from);
    edges_.emplace_back(source, vertex(to));
  }

  [[nodiscard]] const std::string& name(std::size_t number) const { return names_[number]; }

  [[nodiscard]] GraphWalk walk() const { return walk_graph(names_.size(), edges_, 0); }

 private:
  std::size_t vertex(const std::string& text) {
    const auto [found, is_new] = numbers_.try_emplace(text, names_.size());
    if (is_new) names_.push_back(text);
    return found->second;
  }

  std::vector<GraphEdge> edges_;
  std::vector<std::string> names_;
  std::map<std::string, std::size_t> numbers_;
};

std::string link_text(const State& state, const Service& from, const std::string& to) {
  const auto has = [&](const std::vector<std::string>& names) {
    return std::find(names.begin(), names.end(), to) != names.end();
  };
  if (has(from.terms.depends_on)) return from.name + " depends on " + to;
  if (has(from.target.task.uses)) return from.name + " uses " + to;
  if (has(state.services_used_by(from.target.task))) {
    return from.name + " names " + to + " in a template without a signal";
  }
  return from.name + " uses " + to + " until its update is complete";
}

}  // namespace

Result<void> check_no_cycle(const State& state) {
  NameGraph graph;
  for (const Service& service : state.services) {
    if (service.removed) continue;
    const auto link_all = [&](const std::vector<std::string>& names) {
      if (!names.empty()) graph.link("", service.name);
      for (const std::string& name : names) {
        if (state.find(name) != nullptr) graph.link(service.name, name);
      }
    };
    link_all(service.terms.depends_on);
    link_all(state.services_used_by(service.target.task));
    if (service.stable) link_all(state.services_used_by(service.stable->task));
  }
  const std::vector<std::size_t> cycle = graph.walk().cycle;
  if (cycle.empty()) return {};
  std::string path;
  for (std::size_t i = 1; i < cycle.size(); ++i) {
    if (i > 1) path += ", ";
    path += link_text(state, *state.find(graph.name(cycle[i - 1])), graph.name(cycle[i]));
  }
  return refuse("the dependencies contain a cycle: " + path +
                "; expected an order in which all services can start");
}

std::set<std::string> followers_with(const State& state, const Stack& stack) {
  std::map<std::string, const Terms*> jobs;
  for (const Service& one : state.services) {
    if (one.terms.job && !one.removed) jobs[one.name] = &one.terms;
  }
  for (const ServiceSpec& one : stack.services) {
    if (one.terms.job) jobs[one.name] = &one.terms;
  }
  NameGraph graph;
  for (const auto& [name, terms] : jobs) {
    if (!terms->schedule.empty()) continue;
    for (const std::string& other : terms->depends_on) {
      const auto found = jobs.find(other);
      if (found != jobs.end()) graph.link(found->second->schedule.empty() ? other : "", name);
    }
  }
  std::set<std::string> names;
  for (const std::size_t number : graph.walk().reached) names.insert(graph.name(number));
  return names;
}

std::vector<Service*> followers_of(State& state, const Service& job) {
  if (!recurs(job)) return {};
  NameGraph graph;
  for (const Service& one : state.services) {
    if (!one.job.follows || one.removed) continue;
    for (const std::string& other : one.terms.depends_on) {
      graph.link(other == job.name ? "" : other, one.name);
    }
  }
  std::vector<Service*> followers;
  for (const std::size_t number : graph.walk().reached) {
    followers.push_back(state.find(graph.name(number)));
  }
  return followers;
}

const Service* busy_among(const State& state, const std::vector<Service*>& followers) {
  for (const Service* const one : followers) {
    if (one->stage == Service::Stage::Rolling) return one;
    if (one->stage == Service::Stage::Waiting && state.awaited_by(*one) == nullptr) return one;
  }
  return nullptr;
}

}  // namespace meseta::services
