// MemberPaths describes what one task of a task group expects to find at paths in its executor's
// sandbox.
//
// A persistent volume in a task's resources is mounted only for that task. Another task that named
// the volume's path would get a plain folder instead, and would lose its data. The master sees only
// one LAUNCH_GROUP at a time, so the agent compares all tasks of an executor.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct MemberPaths {
  // The task's persistent volumes, including the executor's volumes.
  std::vector<PersistentVolume> volumes;
  std::vector<std::string> sources;  // The source paths of the task's volumes of the type PARENT.

  [[nodiscard]] static MemberPaths of(const ContainerConfig& container);
  // Returns the paths of a task that was recovered after a restart. `parent` is its executor's
  // sandbox. A plan does not record which volumes belong to the executor, so the result does not
  // mark them.
  [[nodiscard]] static MemberPaths of(const ContainerPlan& plan, const std::string& parent);

  [[nodiscard]] bool empty() const { return volumes.empty() && sources.empty(); }
  // Checks this new task against the task `other`, which is named `name`. Fails if either task
  // names the path of a volume that only the other task has.
  [[nodiscard]] Result<void> check_against(MemberPaths other, const std::string& name) const;
  // Fails if this new task names the path of a volume in `earlier`, which holds the volumes of
  // tasks that have ended.
  [[nodiscard]] Result<void> check_against_ended(const MemberPaths& earlier) const;
  // Adds the volumes of `task` that do not belong to its executor, keeping only one volume for each
  // path.
  void add_volumes_of(const MemberPaths& task);

  // Records this task's volumes in its executor's sandbox `parent`, so that the agent can read them
  // with recorded_in() after a restart.
  [[nodiscard]] Result<void> record_in(const std::string& parent) const;
  [[nodiscard]] static MemberPaths recorded_in(const std::string& parent);
};

}  // namespace meseta
