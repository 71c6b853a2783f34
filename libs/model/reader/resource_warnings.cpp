#include "model/reader/resource_warnings.hpp"

#include <algorithm>
#include <set>
#include <string_view>

#include "engine/base/closest.hpp"
#include "engine/resources/quantities.hpp"
#include "engine/resources/resources.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

using Names = std::set<std::string>;

const std::vector<std::string>& standard_names() {
  static const std::vector<std::string> kNames = {"cpus", "mem", "gpus", "disk", "ports"};
  return kNames;
}

Names names_in(const std::string& resources) {
  Names names;
  if (const auto parsed = parse_resources(resources)) {
    for (const Resource& one : parsed->list()) names.insert(std::string(one.name.view()));
  }
  return names;
}

// Returns the candidate that is most similar to `name`, or an empty string. Prefixes, such as `mem`
// for `memory`, are tried first, because closest() only finds words of a similar length.
std::string most_similar(const std::string& name, const std::vector<std::string>& candidates) {
  const auto longer = std::find_if(candidates.begin(), candidates.end(), [&](const auto& other) {
    return name.starts_with(other) || other.starts_with(name);
  });
  return longer != candidates.end() ? *longer : std::string(closest(name, candidates));
}

std::string suggestion_text(const std::string& suggestion) {
  return suggestion.empty() ? "" : "; did you mean " + quote_input(suggestion) + "?";
}

class ResourceChecker {
 public:
  ResourceChecker(const scenario::Scenario& from, const Scenario& built, const Building& building)
      : from_(from), building_(building) {
    for (const AgentClass& agents : built.cluster) offered_.merge(names_in(agents.resources));
    for (const scenario::Framework& framework : from.frameworks()) {
      for (const auto* const task : tasks_in(framework)) needed_.merge(names_in(task->resources()));
    }
  }

  // Warns about each resource of an agent class that no task needs and whose name is similar to a
  // standard resource that the class lacks.
  void check_agents() {
    for (const scenario::AgentClass& agents : from_.cluster()) {
      const Names own = names_in(agents.resources());
      for (const std::string& name : own) {
        const std::string meant = most_similar(name, standard_names());
        if (needed_.contains(name) || meant.empty() || own.contains(meant)) continue;
        if (!explained_.insert(meant).second) continue;
        warn(agents, "no task needs the resource " + quote_input(name) + suggestion_text(meant));
      }
    }
  }

  void check_tasks() {
    const std::vector<std::string> offered(offered_.begin(), offered_.end());
    for (const scenario::Framework& framework : from_.frameworks()) {
      for (const auto* const task : tasks_in(framework)) {
        for (const std::string& name : names_in(task->resources())) {
          if (offered_.contains(name) || !explained_.insert(name).second) continue;
          warn(*task, "no agent has the resource " + quote_input(name) +
                          ", so these tasks cannot run" +
                          suggestion_text(most_similar(name, offered)));
        }
      }
    }
  }

 private:
  // Returns the task descriptions of the framework. The result is empty for a framework that runs a
  // trace.
  static std::vector<const scenario::Task*> tasks_in(const scenario::Framework& framework) {
    if (framework.has_service()) return {&framework.service().task()};
    if (framework.has_batch()) return {&framework.batch().task()};
    std::vector<const scenario::Task*> tasks;
    for (const scenario::Stage& stage : framework.stages()) tasks.push_back(&stage.task());
    return tasks;
  }

  void warn(const google::protobuf::Message& at, const std::string& what) {
    building_.findings.warn(building_.places.of(at, "resources"), what);
  }

  const scenario::Scenario& from_;
  const Building& building_;
  Names offered_;
  Names needed_;
  Names explained_;
};

}  // namespace

void warn_of_resources(const scenario::Scenario& from, const Scenario& built,
                       const Building& building) {
  const bool custom =
      std::any_of(built.frameworks.begin(), built.frameworks.end(),
                  [](const auto& one) { return !one.service && !one.batch && !one.trace; });
  // The tasks of a framework with a custom policy or with services are not known here.
  if (custom) return;
  ResourceChecker checker(from, built, building);
  checker.check_agents();
  checker.check_tasks();
}

}  // namespace meseta
