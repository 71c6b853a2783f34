// MountRecord is a file that says that a plugin may have mounted a volume for a container.
//
// It is on the disk before the call Mount, and is removed after Unmount. It has no options, which
// can be passwords.
#pragma once

#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct MountRecord {
  std::string id;  // The file's name, and the ID in the calls.
  std::string driver;
  std::string name;
  std::string container;
  TaskId task;

  // `work`: the agent's folder. If it is a copy, the records of the original are dropped.
  [[nodiscard]] static std::vector<Result<MountRecord>> read_all(const std::string& work);
  // The task's name must stay in its thread, so text() is apart from the write.
  [[nodiscard]] std::string text(const std::string& work) const;
  [[nodiscard]] static Result<void> write(const std::string& work, const std::string& id,
                                          const std::string& text);
  void remove(const std::string& work) const;

  [[nodiscard]] bool container_runs(const std::string& work) const;
};

}  // namespace meseta
