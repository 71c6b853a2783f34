// NestedStart starts the meseta-init of a nested container (see init/exec_in_container.hpp). It can
// run on any thread.
//
// The output of a session goes to pipes. The output of other nested containers goes to the folder
// `containers/ID` in the parent's sandbox. That sandbox belongs to the task, so no symbolic link in
// it is followed.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/containers/launcher/nested_folder.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

struct NestedStart {
  // Process is the started meseta-init, with the agent's ends of its pipes. A descriptor is -1 if
  // the container has no such pipe.
  struct Process {
    int pid = 0;
    Descriptor input{-1};
    Descriptor output{-1};
    Descriptor errors{-1};
    Descriptor window{-1};
  };

  HostLauncher::StartedContainer parent;
  // The ids of the container's nested ancestors, followed by its own id.
  std::vector<std::string> ids;
  api::Command command;
  std::string user;  // The user to run as. If empty, the container runs as the user of `parent`.
  std::optional<api::WindowSize> terminal;
  bool session = false;
  // The role whose secrets the container may refer to. If empty, secret references are refused.
  std::string role;
  // The folder that records the container for recovery, or nullopt if the container ends with the
  // agent.
  std::optional<NestedFolder> folder;

  [[nodiscard]] Result<Process> run() const;
};

void remove_nested_output(const std::string& sandbox, const std::vector<std::string>& ids);

}  // namespace meseta
