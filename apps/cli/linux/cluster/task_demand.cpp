#include "cli/linux/cluster/task_demand.hpp"

#include "cli/linux/cluster/known_agent.hpp"
#include "engine/base/try.hpp"
#include "engine/demand/validation.hpp"

namespace meseta::cli {

namespace {

// Returns a constraint that matches only the agent with this id. Constraints cannot refer to agent
// ids, so it uses the hostname, and fails if several agents have that hostname.
Result<ConstraintGroup> only_on_agent(const std::string& id, MasterQuery& masters) {
  const auto page = page_of_agents(masters, id);
  TRY(page);
  const std::vector<KnownAgent> agents = agents_named(*page, id);
  if (agents.empty()) return refuse("the master does not know the task's agent");
  const std::string hostname = agents.front().hostname;
  const auto others = page_of_agents(masters, hostname);
  TRY(others);
  const std::vector<KnownAgent> alike = agents_named(*others, hostname);
  if (alike.size() != 1 || alike.front().id != id) {
    return refuse("several agents have the hostname '" + hostname + "'");
  }
  return ConstraintGroup{{{{AttributeSelector::Kind::Hostname, {}},
                           {AttributePredicate::Kind::TextEquals, Text(hostname)}}}};
}

}  // namespace

Result<RoleDemand> demand_of_task(const api::DescribedTask& task, const Text& role,
                                  MasterQuery masters) {
  if (!task.shape) return refuse("--task has a persistent volume; use --persistent-volume");
  DemandShape shape{.name = Text(task.id), .resources = *task.shape, .priority = task.priority};
  if (!task.agent.empty()) {
    auto place = only_on_agent(task.agent, masters);
    TRY(place);
    shape.constraints = {*std::move(place)};
  }
  RoleDemand demand{.role = role, .shapes = {{make_ref(std::move(shape)), 1}}};
  TRY(validate_demand(demand));
  return demand;
}

}  // namespace meseta::cli
