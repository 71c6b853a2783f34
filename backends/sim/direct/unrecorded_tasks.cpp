#include "backends/sim/direct/unrecorded_tasks.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>

#include "backends/sim/direct/direct_agents.hpp"
#include "engine/master/accept.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/tasks.hpp"
#include "engine/master/validation.hpp"

namespace meseta {

namespace {

// Returns true if the master would use these resources unchanged: it has no GPU cards to choose and
// no shared volumes to look up.
bool is_used_unchanged(const Ref<Resources>& resources) {
  if (!master::validate_taken(resources)) return false;
  const bool names_cards = resources->gpus() == Quantity{} || !resources->cards().empty();
  return names_cards && (resources->simple() || resources->shared().empty());
}

// Returns true if the task's name is a short number. Such a name is always valid, so the task is
// valid if another task that is alike (see are_alike()) is valid.
bool has_plain_name(const TaskInfo& task) {
  constexpr std::size_t kDigitsMax = 10;
  const std::string_view name = task.name.view();
  return !name.empty() && name.size() <= kDigitsMax &&
         std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace

const AgentRecord* agent_of_offers(master::State& m, const Accept& call, Slot framework) {
  if (!master::validate_accept(m, framework, call)) return nullptr;
  return &m.agents[m.offers[m.offers.find(call.offers.front())].agent];
}

bool launch_unrecorded(master::State& m, const Accept& call, Slot framework,
                       const master::Turn& turn, std::vector<Ref<TaskInfo>>& launched) {
  if (call.offers.size() != 1 || call.operations.size() != 1) return false;
  const Operation& operation = call.operations.front();
  const auto* const launch = std::get_if<Operation::Launch>(&operation.content);
  if (launch == nullptr || launch->tasks.empty() || !operation.id.empty()) return false;

  const OfferTable::Number number = m.offers.find(call.offers.front());
  const OfferRecord& offer = m.offers[number];
  const Text& role = m.frameworks[framework].roles[offer.role];
  Resources left = offer.resources;
  const TaskInfo* valid = nullptr;
  for (const Ref<TaskInfo>& task : launch->tasks) {
    if (!task) return false;
    if (valid == nullptr || !are_alike(*valid, *task) || task->agent != valid->agent ||
        !has_plain_name(*task)) {
      if (!task->command || task->executor || !is_used_unchanged(task->resources) ||
          !master::authorize_launch(m, framework, *task, nullptr) ||
          !master::validate_task(m, framework, offer.agent, role, *task)) {
        return false;
      }
      valid = &*task;
    }
    if (!left.contains(*task->resources)) return false;
    left.subtract(*task->resources);
  }

  ++m.stats.accepts;
  m.stats.tasks_launched += launch->tasks.size();
  master::Bundle bundle{.framework = framework, .agent = offer.agent, .role = offer.role};
  master::take_offer(m, number, bundle);
  bundle.remainder = std::move(left);
  launched = launch->tasks;
  if (!bundle.shapes.empty()) {
    for (Ref<TaskInfo>& task : launched) master::take_copy(m, bundle, *task->resources, {&task, 1});
  }
  master::settle(m, bundle, call.refuse, turn);
  return true;
}

// The record's role index keeps its default, because a framework of a scenario has only one role.
void record_task(master::State& m, FrameworkId framework, TaskInfo task) {
  TaskRecord record{.name = task.name,
                    .agent = m.agents.find(task.agent),
                    .framework = m.frameworks.find(framework),
                    .state = TaskState::Running};
  CHECK(record.agent != kNoSlot && record.framework != kNoSlot);
  record.info = make_ref(std::move(task));
  master::add_task(m, std::move(record));
}

}  // namespace meseta
