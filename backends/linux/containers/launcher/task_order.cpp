#include "backends/linux/containers/launcher/task_order.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <system_error>

#include "backends/linux/containers/common/init_protocol.hpp"

namespace meseta {

namespace {

// The target of the link `after` is one of these prefixes, followed by the id of the awaited task.
constexpr const char* kAwaitsStart = "start ";
constexpr const char* kAwaitsEnd = "end ";

void release_init(const std::string& folder) {
  const std::string link = folder + init_protocol::kAfterLink;
  // A rename can fail on a full disk. Removing the link releases the task too.
  if (rename(link.c_str(), (folder + init_protocol::kStartingLink).c_str()) != 0)
    ::unlink(link.c_str());
}

}  // namespace

Result<void> TaskOrder::add_task(const RunTask& run, const GroupOptions& terms) {
  const Text& name = run.task->name;
  const Wait wait{Text(terms.after), terms.after_start ? Stage::Started : Stage::Finished, {}};
  auto& stages = arriving_[run.framework];
  if (name == run.task->group->tasks.front()) stages.clear();
  stages[name] = Stage::Launched;
  const bool waits = !terms.after.empty() && stages[wait.task] < wait.stage;
  if (name == run.task->group->tasks.back()) arriving_.erase(run.framework);
  if (!waits) return {};
  for (std::optional next = wait.task; next; next = awaited_by({run.framework, *next})) {
    if (*next != name) continue;
    return refuse("the group's start order has a cycle: '" + name.str() + "' waits for '" +
                  terms.after + "', and therefore for itself");
  }
  waits_.insert_or_assign({run.framework, name}, wait);
  return {};
}

// A task that does not wait gets the link `starting`. That link prevents the next agent from
// treating the task as started while it is still fetching its files.
Result<void> TaskOrder::hold(const TaskId& task, const std::string& folder) {
  std::string link = folder + init_protocol::kStartingLink;
  std::string text = "none";
  if (const auto found = waits_.find(task); found != waits_.end()) {
    Wait& wait = found->second;
    wait.folder = folder;
    link = folder + init_protocol::kAfterLink;
    text = (wait.stage == Stage::Started ? kAwaitsStart : kAwaitsEnd) + wait.task.str();
  }
  if (symlink(text.c_str(), link.c_str()) == 0) return {};
  return refuse(link + ": " + strerror(errno));
}

void TaskOrder::recover(const TaskId& task, const std::string& folder) {
  std::error_code error;
  const std::string text = std::filesystem::read_symlink(folder + init_protocol::kAfterLink, error);
  if (error) return;
  waits_[task] = {Text(text.substr(text.find(' ') + 1)),
                  text.starts_with(kAwaitsStart) ? Stage::Started : Stage::Finished, folder};
}

void TaskOrder::set_stage(const TaskId& task, Stage stage) {
  if (const auto group = arriving_.find(task.framework); group != arriving_.end()) {
    if (const auto member = group->second.find(task.name); member != group->second.end())
      member->second = stage;
  }
  for (auto next = waits_.lower_bound({task.framework, Text()});
       next != waits_.end() && next->first.framework == task.framework;) {
    const auto waiter = next++;
    if (waiter->second.task != task.name || stage < waiter->second.stage) continue;
    if (!waiter->second.folder.empty()) release_init(waiter->second.folder);
    waits_.erase(waiter);
  }
}

std::optional<Text> TaskOrder::awaited_by(const TaskId& task) const {
  const auto found = waits_.find(task);
  return found == waits_.end() ? std::nullopt : std::optional(found->second.task);
}

}  // namespace meseta
