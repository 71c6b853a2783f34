// NestedFolder records a nested container that outlives the agent's process, so that the next agent
// process can recover it.
//
//     TASK_FOLDER/nested/HOST_ID/nested/ID/
//         lock, pid, status    see init/nested_keeper.hpp
//         input, window        the named pipes of a terminal
//         user                 the container's user, unless it runs as the user of its host
//         nested/ID/...        the containers that are nested in this container
//
// The host is the task or standalone container in which the container is nested. These folders are
// removed together with the host's task folder.
#pragma once

#include <string>
#include <vector>

#include "api/agent_call.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class NestedFolder {
 public:
  // `container` is the path of ids of a nested container, or of the container that hosts it.
  NestedFolder(std::string task_folder, api::ContainerPath container);

  // Returns true if a nested container was ever recorded in `task_folder`.
  [[nodiscard]] static bool is_used(const std::string& task_folder);

  [[nodiscard]] std::string path() const;
  // Creates an empty folder, replacing any earlier folder, and records `user` in it. `user` is
  // empty if the container runs as the user of the container that hosts it.
  [[nodiscard]] Result<void> make(const std::string& user) const;
  [[nodiscard]] std::string user() const;
  // Returns the ids of the recorded containers that are nested directly in this container.
  [[nodiscard]] std::vector<std::string> children() const;
  void remove() const;

 private:
  std::string task_folder_;
  api::ContainerPath container_;
};

}  // namespace meseta
