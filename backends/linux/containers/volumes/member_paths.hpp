// MemberPaths is what a task of a group expects at paths in the sandbox of its executor.
//
// Only the task itself has a persistent volume of its resources. Another task that named that path
// would get a plain folder, and lose its data. The master sees one LAUNCH_GROUP at a time, so the
// agent compares all tasks of an executor.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/config.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct MemberPaths {
  std::vector<PersistentVolume> volumes;  // With those of the executor.
  std::vector<std::string> sources;       // Of its volumes of the type PARENT.

  [[nodiscard]] static MemberPaths of(const ContainerConfig& container);
  // Of a recovered task, whose executor has the sandbox `parent`. A plan does not say which volumes
  // are the executor's.
  [[nodiscard]] static MemberPaths of(const ContainerPlan& plan, const std::string& parent);

  [[nodiscard]] bool empty() const { return volumes.empty() && sources.empty(); }
  // Refuses this new task if it or `other`, which is named `name`, names a volume of the other.
  [[nodiscard]] Result<void> check_beside(MemberPaths other, const std::string& name) const;
  // Refuses this new task if it names a volume of `earlier`.
  [[nodiscard]] Result<void> check_after(const MemberPaths& earlier) const;
  // Adds the volumes of a task, one for each path.
  void add_volumes_of(const MemberPaths& task);

  // Notes the volumes of this task in its executor's sandbox, for the agent's next process.
  [[nodiscard]] Result<void> note_in(const std::string& parent) const;
  [[nodiscard]] static MemberPaths noted_in(const std::string& parent);
};

}  // namespace meseta
