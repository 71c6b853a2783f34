#include "backends/linux/containers/launcher/parent_sandboxes.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta {

std::string ParentSandboxes::enter(const RunTask& run, const SandboxPlace& place) {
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
  Entry& its = all_.at(task);
  for (const auto& [id, other] : all_) {
    if (paths.volumes.empty() && other.paths.volumes.empty()) continue;
    if (other.path == its.path) TRY(paths.check_beside(other.paths, id.name.str()));
  }
  if (its.earlier) TRY(paths.check_after(*its.earlier));
  if (!paths.volumes.empty()) {
    if (!its.earlier) its.earlier = std::make_shared<MemberPaths>();
    its.earlier->add_volumes_of(paths);
    for (auto& [id, other] : all_) {
      if (other.path == its.path) other.earlier = its.earlier;
    }
  }
  its.paths = std::move(paths);
  return {};
}

void ParentSandboxes::recover(const TaskId& task, const std::string& path, MemberPaths paths) {
  if (path.empty()) return;
  const auto other = std::find_if(all_.begin(), all_.end(),
                                  [&](const auto& entry) { return entry.second.path == path; });
  all_.insert_or_assign(task, Entry{path, true, std::move(paths),
                                    other != all_.end() ? other->second.secrets : nullptr,
                                    std::make_shared<MemberPaths>(MemberPaths::noted_in(path))});
}

void ParentSandboxes::ended(const TaskId& task) {
  const auto its = all_.find(task);
  if (its == all_.end()) return;
  its->second.paths = {};
  if (!its->second.outlives) all_.erase(its);
}

}  // namespace meseta
