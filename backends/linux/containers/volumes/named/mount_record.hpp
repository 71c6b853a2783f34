// A MountRecord is a file that records that a volume plugin may have mounted a volume for a
// container.
//
// The file is written before the plugin's Mount is called, and is removed after its Unmount. It
// does not store the driver's options, because they can contain passwords.
#pragma once

#include <string>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct MountRecord {
  // The name of the record's file, which is also the ID in the calls to the plugin.
  std::string id;
  std::string driver;
  std::string name;
  std::string container;
  TaskId task;

  // Reads all records in the agent's work folder `work`. If that folder is a copy of another work
  // folder that still exists, the copied records are deleted.
  [[nodiscard]] static std::vector<Result<MountRecord>> read_all(const std::string& work);
  // Returns the content of the record's file. It is separate from write(), which runs in another
  // thread, because the task's name may only be used in the thread that owns it.
  [[nodiscard]] std::string text(const std::string& work) const;
  [[nodiscard]] static Result<void> write(const std::string& work, const std::string& id,
                                          const std::string& text);
  void remove(const std::string& work) const;

  [[nodiscard]] bool container_runs(const std::string& work) const;
};

}  // namespace meseta
