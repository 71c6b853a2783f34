// NestedFolder is what the next agent needs to know of a nested container that outlives this one.
//
//     TASK_FOLDER/nested/HOST_ID/nested/ID/     lock, pid, status   see init/nested_keeper.hpp
//                                               input, window       named pipes of a terminal
//                                               user                its user, unless it is the
//                                               host's nested/ID/...       the containers in this
//                                               one
//
// The folders are removed with the folder of the task.
#pragma once

#include <string>
#include <vector>

#include "api/agent_call.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class NestedFolder {
 public:
  // `container` is the path of a nested container, or of its host.
  NestedFolder(std::string task_folder, api::ContainerPath container);

  // Returns true if a nested container was ever recorded in the folder of this task.
  [[nodiscard]] static bool is_used(const std::string& task_folder);

  [[nodiscard]] std::string path() const;
  // Makes an empty folder in place of any earlier one. `user` is empty for the user of the host.
  [[nodiscard]] Result<void> make(const std::string& user) const;
  [[nodiscard]] std::string user() const;
  // Returns the ids of the recorded containers that are nested directly in this one.
  [[nodiscard]] std::vector<std::string> children() const;
  void remove() const;

 private:
  std::string task_folder_;
  api::ContainerPath container_;
};

}  // namespace meseta
