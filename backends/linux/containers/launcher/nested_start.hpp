// NestedStart starts the init of a nested container: see init/exec_in_container.hpp.
//
// The output of a session goes to pipes. That of other containers goes to `containers/ID` in the
// parent's sandbox, which belongs to the task, so no link is followed there. Any thread may do it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/containers/launcher/nested_folder.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

struct NestedStart {
  // With the agent's ends of its pipes, as far as it has them.
  struct Process {
    int pid = 0;
    Descriptor input{-1};
    Descriptor output{-1};
    Descriptor errors{-1};
    Descriptor window{-1};
  };

  HostLauncher::StartedContainer parent;
  std::vector<std::string> ids;  // Its id, after those of its parents that are nested too.
  api::Command command;
  std::string user;  // Empty: as the parent.
  std::optional<api::WindowSize> terminal;
  bool session = false;
  std::string role;                    // Whose secrets it can name. Empty: none.
  std::optional<NestedFolder> folder;  // Empty if the container ends with the agent.

  [[nodiscard]] Result<Process> run() const;
};

void remove_nested_output(const std::string& sandbox, const std::vector<std::string>& ids);

}  // namespace meseta
