// TaskUser uses paths that a task has named with the rights of the task's user, not of the agent.
//
// Relative paths begin in the sandbox.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

class TaskUser {
 public:
  TaskUser(const init::Ids& ids, WaitLimit wait_limit) : ids_(ids), wait_limit_(wait_limit) {}

  // Only regular files.
  [[nodiscard]] Result<std::string> read(const std::string& path, std::size_t bytes_max) const;
  // Does nothing if something is at the path.
  [[nodiscard]] Result<void> make_folder(const std::string& path) const;

 private:
  [[nodiscard]] Result<std::string> run(const std::function<Result<std::string>()>& work) const;

  const init::Ids& ids_;
  WaitLimit wait_limit_;
};

}  // namespace meseta::docker
