// TaskUser accesses the paths that a task has named, with the permissions of the task's user
// instead of the agent's.
//
// Relative paths are resolved in the sandbox.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/containers/containerizers/docker/engine.hpp"
#include "backends/linux/containers/init/privileges.hpp"

namespace meseta::docker {

class TaskUser {
 public:
  TaskUser(const init::Ids& ids, WaitLimit wait_limit) : ids_(ids), wait_limit_(wait_limit) {}

  // Returns the content of the file at `path`. Returns an error unless it is a regular file of at
  // most `bytes_max` bytes.
  [[nodiscard]] Result<std::string> read(const std::string& path, std::size_t bytes_max) const;
  // Creates the folder at `path` and its parents. Does nothing if the path already exists.
  [[nodiscard]] Result<void> make_folder(const std::string& path) const;

 private:
  [[nodiscard]] Result<std::string> run(const std::function<Result<std::string>()>& work) const;

  const init::Ids& ids_;
  WaitLimit wait_limit_;
};

}  // namespace meseta::docker
