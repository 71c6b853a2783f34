#include "backends/linux/containers/launcher/parent_sandboxes.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta {

std::string ParentSandboxes::add_task(const RunTask& run, const SandboxLocation& place) {
  if (!run.task->command || !run.task->executor) return {};
  std::string path = new_sandbox_path(place);
  const std::string_view runs = std::string_view(path).substr(0, path.rfind('/') + 1);
  const auto is_after = [&](const auto& entry) { return entry.first.framework != run.framework; };
  const auto first = all_.lower_bound({run.framework, Text()});
  const auto last = std::find_if(first, all_.end(), is_after);
  const auto other = std::find_if(
      first, last, [&](const auto& entry) { return entry.second.path.starts_with(runs); });
  if (other != last) path = other->second.path;
  all_.insert_or_assign(TaskId{run.framework, run.task->name},
                        Entry{path,
                              run.checkpoint,
                              {},
                              other != last ? other->second.secrets : nullptr,
                              other != last ? other->second.earlier : nullptr});
  return path;
}

Result<void> ParentSandboxes::claim(const TaskId& task, MemberPaths paths) {
  if (paths.empty()) return {};
  Entry& entry = all_.at(task);
  for (const auto& [id, other] : all_) {
    if (paths.volumes.empty() && other.paths.volumes.empty()) continue;
    if (other.path == entry.path) TRY(paths.check_against(other.paths, id.name.str()));
  }
  if (entry.earlier) TRY(paths.check_against_ended(*entry.earlier));
  if (!paths.volumes.empty()) {
    if (!entry.earlier) entry.earlier = std::make_shared<MemberPaths>();
    entry.earlier->add_volumes_of(paths);
    for (auto& [id, other] : all_) {
      if (other.path == entry.path) other.earlier = entry.earlier;
    }
  }
  entry.paths = std::move(paths);
  return {};
}

void ParentSandboxes::recover(const TaskId& task, const std::string& path, MemberPaths paths) {
  if (path.empty()) return;
  const auto other = std::find_if(all_.begin(), all_.end(),
                                  [&](const auto& entry) { return entry.second.path == path; });
  all_.insert_or_assign(task, Entry{path, true, std::move(paths),
                                    other != all_.end() ? other->second.secrets : nullptr,
                                    std::make_shared<MemberPaths>(MemberPaths::recorded_in(path))});
}

void ParentSandboxes::on_ended(const TaskId& task) {
  const auto entry = all_.find(task);
  if (entry == all_.end()) return;
  entry->second.paths = {};
  if (!entry->second.outlives_agent) all_.erase(entry);
}

}  // namespace meseta
