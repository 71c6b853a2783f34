#include "backends/linux/containers/hooks/task_hooks.hpp"

#include <utility>
#include <variant>

#include "api/task_labels.hpp"
#include "backends/linux/containers/common/variables.hpp"

namespace meseta {

namespace {

HookTask hook_task(FrameworkId framework, const Ref<FrameworkInfo>& owner, const TaskInfo& task,
                   const api::Labels& labels) {
  const bool executors_user = task.user.empty() && task.executor;
  HookTask facts{.id = task.name.str(),
                 .framework_id = known_as(framework, owner),
                 .framework_name = owner ? owner->name.str() : "",
                 .principal = owner ? owner->principal.str() : "",
                 .role = task.role.str(),
                 .user = executors_user ? task.executor->user.str() : task.user.str(),
                 .agent_id = to_string(task.agent)};
  for (const auto& [name, value] : labels) facts.labels.push_back({name, value});
  return facts;
}

void decorate(Hook& hook, FrameworkId framework, const Ref<FrameworkInfo>& owner,
              Ref<TaskInfo>& sent) {
  if (!sent->resources) return;  // The task could not be parsed, and the master will refuse it.
  TaskInfo task = *sent;
  HookTask facts = hook_task(framework, owner, task, api::labels_of_task(task));
  NamedValues labels = facts.labels;
  if (hook.task_labels(facts, labels) && labels != facts.labels) {
    api::Labels changed;
    for (const auto& [name, value] : labels) changed.emplace_back(name, value);
    api::set_labels(task, changed);
    facts.labels = std::move(labels);
  }
  Resources resources = task.resources ? *task.resources : Resources();
  if (task.resources && hook.task_resources(facts, resources) && resources != *task.resources) {
    api::set_resources(task, resources, owner->capabilities.reservation_refinement);
  }
  sent = make_ref(std::move(task));
}

}  // namespace

void decorate_tasks(Hook& hook, FrameworkId framework, const Ref<FrameworkInfo>& info,
                    Accept& call) {
  for (Operation& operation : call.operations) {
    std::visit(
        [&](auto& content) {
          if constexpr (requires { content.tasks; }) {
            for (Ref<TaskInfo>& task : content.tasks) decorate(hook, framework, info, task);
          }
        },
        operation.content);
  }
}

void decorate_environment(Hook& hook, const RunTask& run, std::vector<std::string>& variables) {
  const TaskInfo& task = *run.task;
  HookTask facts = hook_task(run.framework, run.owner, task, api::labels_of_process(task));
  if (!task.command && task.executor) facts.id = task.executor->name.str();
  NamedValues values = split_variables(variables);
  if (hook.task_environment(facts, values)) variables = joined_variables(values);
}

}  // namespace meseta
