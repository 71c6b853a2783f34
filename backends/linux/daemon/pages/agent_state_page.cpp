#include "backends/linux/daemon/pages/agent_state_page.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>

#include "api/command.hpp"
#include "api/framework_file.hpp"
#include "api/page_fields.hpp"
#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/daemon/pages/page.hpp"
#include "backends/linux/io/os/file_name.hpp"

namespace meseta {

AgentStatePage::AgentStatePage(const Agent& agent, Reader reader, Changes changes,
                               const Clock& clock)
    : reader_(std::move(reader)),
      changes_(std::move(changes)),
      clock_(clock),
      runs_(agent.launched()),
      tasks_(agent.running()),
      completed_(agent.completed()) {
  json_.open_object();
  std::map<FrameworkId, Ref<FrameworkInfo>> owners = agent.owners().all();
  for (const RunTask& run : runs_) {
    if (Ref<FrameworkInfo>& owner = owners[run.framework]; !owner) owner = run.owner;
  }
  for (const std::vector<CompletedTask>* const all : {&tasks_, &completed_}) {
    for (const CompletedTask& task : *all) owners.try_emplace(task.framework);
  }
  for (const auto& [id, owner] : owners) {
    ids_[id] = known_as(id, owner);
    owners_[encoded_file_name(ids_[id])] = {ids_[id], owner};
  }
  for (const RunTask& run : runs_) {
    const TaskInfo& task = *run.task;
    Executor& executor = executor_of(run.framework, task);
    if (executor.run == nullptr && task.executor && task.command) {
      // The executor of a task group has resources in addition to those of its tasks. Count them
      // once.
      executor.resources = task.executor->resources;
    }
    executor.run = &run;
    executor.resources.add(*task.resources);
    // An earlier version gave each task of a group its own sandbox, like an executor. Mark such a
    // sandbox as running, too.
    if (!task.command || !task.executor) continue;
    executors_[{encoded_file_name(ids_[run.framework]), encoded_file_name(task.name.view())}].run =
        &run;
  }
  for (const CompletedTask& task : tasks_) {
    executor_of(task.framework, *task.task).tasks.push_back(&task);
  }
  for (const CompletedTask& task : completed_) {
    executor_of(task.framework, *task.task).completed.push_back(&task);
  }
}

AgentStatePage::Executor& AgentStatePage::executor_of(FrameworkId framework, const TaskInfo& task) {
  const Text& name = task.executor ? task.executor->name : task.name;
  Executor& executor =
      executors_[{encoded_file_name(ids_[framework]), encoded_file_name(name.view())}];
  executor.id = name.str();
  return executor;
}

// Extracts the framework's and the executor's folder names from the sandbox path, which has the
// form DIR/FRAMEWORK/executors/EXECUTOR/runs/RUN.
AgentStatePage::Key AgentStatePage::key_of(const SandboxFiles::Sandbox& sandbox) {
  const std::filesystem::path executor =
      std::filesystem::path(sandbox.directory).parent_path().parent_path();
  return {executor.parent_path().parent_path().filename(), executor.filename()};
}

void AgentStatePage::assume_sandboxes(const std::string& work) {
  for (const auto& [key, executor] : executors_) {
    if (executor.id.empty()) continue;
    sandboxes_.push_back({.executor = executor.id,
                          .directory = work + "/frameworks/" + key.first + "/executors/" +
                                       key.second + "/runs/latest"});
  }
}

HttpPart AgentStatePage::write(std::string& text) {
  if (!std::exchange(begun_, true)) add_steps();
  return steps_.write_part(clock_, text_, text);
}

// Returns true if the reader may see the sandbox's framework and executor. The agent may have
// forgotten the framework, so both ACLs are checked against the users that are recorded for the
// sandbox.
bool AgentStatePage::can_see(const SandboxFiles::Sandbox& sandbox) const {
  return std::all_of(sandbox.users.begin(), sandbox.users.end(), [&](const std::string& name) {
    const Object user{.value = Text(name), .container = {}};
    return reader_.frameworks.permits(user) && reader_.executors.permits(user);
  });
}

// Adds steps that call `visit` for each element of `all`, one element per step.
template <class All, class Visit>
void AgentStatePage::for_each(const All& all, Visit visit) {
  steps_.add([&all, visit, next = all.begin()]() mutable {
    if (next == all.end()) return false;
    visit(*next++);
    return true;
  });
}

void AgentStatePage::add_steps() {
  for_each(sandboxes_, [this](const SandboxFiles::Sandbox& sandbox) {
    if (!can_see(sandbox)) return;
    const Key key = key_of(sandbox);
    const auto known = executors_.find(key);
    const bool runs = known != executors_.end() && known->second.run != nullptr;
    Executors& executors = frameworks_[key.first];
    (runs ? executors.running : executors.completed).push_back(&sandbox);
  });
  steps_.once([this] {
    for (auto& [folder, executors] : frameworks_) {
      if (executors.completed.size() <= completed_max_) continue;
      std::stable_sort(executors.completed.begin(), executors.completed.end(),
                       [](const auto* a, const auto* b) { return a->modified < b->modified; });
    }
  });
  for (const bool completed : {false, true}) {
    steps_.once([this, completed] {
      json_.key(completed ? "completed_frameworks" : "frameworks").open_array();
      for_each(frameworks_, [this, completed](const auto& framework) {
        const Executors& executors = framework.second;
        if (!completed || executors.running.empty()) add_framework(executors);
      });
    });
    steps_.once([this] { json_.close(); });
  }
  steps_.once([this] { json_.close(); });
}

void AgentStatePage::add_framework(const Executors& executors) {
  steps_.once([this, &executors] {
    json_.open_object();
    write_owner(*(executors.running.empty() ? executors.completed : executors.running).front());
  });
  add_executors("executors", executors.running);
  add_executors(
      "completed_executors",
      std::span(executors.completed).last(std::min(executors.completed.size(), completed_max_)));
  steps_.once([this] { json_.close(); });
}

void AgentStatePage::add_executors(const char* key,
                                   std::span<const SandboxFiles::Sandbox* const> all) {
  steps_.once([this, key] { json_.key(key).open_array(); });
  steps_.add([this, all]() mutable {
    if (all.empty()) return false;
    write_executor(*all.front());
    all = all.subspan(1);
    return true;
  });
  steps_.once([this] { json_.close(); });
}

void AgentStatePage::write_owner(const SandboxFiles::Sandbox& sandbox) {
  const auto known = owners_.find(key_of(sandbox).first);
  Owner owner = known == owners_.end() ? Owner{sandbox.framework, nullptr} : known->second;
  if (!owner.info && sandbox.owner) owner.info = api::read_framework(*sandbox.owner);
  const Ref<FrameworkInfo>& info = owner.info;
  const std::string user = sandbox.users.empty() ? "" : sandbox.users.front();
  json_.key("id").text(owner.id);
  json_.key("name").text(info ? info->name.view() : "");
  json_.key("user").text(info ? info->user.view() : user);
  if (!info) return;
  write_framework_settings(*info, json_);
  write_fields(api::framework_fields(*info), json_);
}

std::string_view AgentStatePage::role_of(const std::string& folder, const TaskInfo& task) const {
  if (!task.role.empty()) return task.role.view();
  const Ref<FrameworkInfo>& owner = owners_.at(folder).info;
  return !owner || owner->roles.empty() ? kEverybody : owner->roles.front().view();
}

void AgentStatePage::write_executor(const SandboxFiles::Sandbox& sandbox) {
  const auto found = executors_.find(key_of(sandbox));
  static const Executor kUnknown;
  const Executor& executor = found == executors_.end() ? kUnknown : found->second;
  json_.open_object();
  json_.key("id").text(executor.id.empty() ? sandbox.executor : executor.id);
  json_.key("directory").text(sandbox.directory);
  json_.key("container").text(container_name(sandbox.directory));
  const TaskInfo* task = executor.run == nullptr ? nullptr : &*executor.run->task;
  if (task == nullptr && !executor.completed.empty()) task = &*executor.completed.back()->task;
  if (task != nullptr) {
    const api::ExecutorTitle title = api::executor_title(*task);
    if (task->executor) {
      write_fields(api::executor_fields(*task->executor), json_);
    } else {
      json_.key("name").text(title.name);
    }
    json_.key("source").text(title.source);
    json_.key("role").text(role_of(key_of(sandbox).first, *task));
  } else {
    json_.key("name").text("");
    json_.key("source").text("");
  }
  json_.key("resources");
  write_resources(executor.resources, json_);
  write_tasks("tasks", executor, false);
  json_.key("queued_tasks").open_array();
  json_.close();
  write_tasks("completed_tasks", executor, true);
  json_.close();
}

// Writes the executor's ended tasks or its current tasks, depending on `ended`. A task in a
// terminal state counts as ended even if its last update is not acknowledged yet.
void AgentStatePage::write_tasks(const char* key, const Executor& executor, bool ended) {
  json_.key(key).open_array();
  for (const CompletedTask* const one : executor.tasks) {
    if (is_terminal(one->state) == ended) write_task(*one);
  }
  if (ended) {
    for (const CompletedTask* const one : executor.completed) write_task(*one);
  }
  json_.close();
}

void AgentStatePage::write_task(const CompletedTask& task) {
  const TaskInfo& info = *task.task;
  // A task that names no user runs as its executor's user.
  const Text& user = info.user.empty() && info.executor ? info.executor->user : info.user;
  if (!reader_.tasks.permits({.value = user, .container = {}})) return;
  json_.open_object(JsonWriter::Shape::Flat);
  write_task_fields(ids_[task.framework], info, task.state, json_);
  json_.key("role").text(role_of(encoded_file_name(ids_[task.framework]), info));
  json_.key("user").text(user.view());
  std::span<const api::StateChange> changes = changes_({task.framework, info.name});
  // The recorded state changes may belong to a later task with the same name. Drop them if they do
  // not end in this task's terminal state.
  if (!changes.empty() && is_terminal(task.state) && changes.back().state != task.state)
    changes = {};
  std::vector<TaskState> states;
  for (const api::StateChange& change : changes) states.push_back(change.state);
  write_statuses(states, changes, json_);
  json_.close();
}

}  // namespace meseta
