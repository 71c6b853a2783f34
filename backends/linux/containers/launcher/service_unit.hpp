// ServiceUnit is the systemd service that runs this process.
//
// A task is in the cgroup of the service that runs its agent, also while the agent restarts. When a
// service stops, systemd kills all processes in its cgroup, unless the service's KillMode says
// otherwise.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct ServiceUnit {
  std::string name;      // Such as `meseta-agent.service`.
  bool of_user = false;  // The service manager of a user runs it, not that of the computer.

  // `cgroups`: the text of /proc/self/cgroup. None: the process belongs to no service.
  [[nodiscard]] static std::optional<ServiceUnit> find(std::string_view cgroups);

  // Asks `systemctl` for the service's KillMode, such as `process`. Blocks for `patience` at most.
  // Empty: there is no answer.
  [[nodiscard]] std::string kill_mode(const std::string& systemctl = "systemctl",
                                      Duration patience = seconds(10)) const {
    return property("KillMode", systemctl, patience);
  }
  // The same for any property with a short value.
  [[nodiscard]] std::string property(const std::string& key,
                                     const std::string& systemctl = "systemctl",
                                     Duration patience = seconds(10)) const;

  // Starts a delegated scope in the root slice of the service's manager, unless its cgroup `folder`
  // is there. An idle process keeps it from ending. Thread-safe; blocks until the scope runs.
  [[nodiscard]] Result<void> start_scope(const std::string& scope, const std::string& folder) const;
};

// The path of a process in the hierarchy that systemd manages. `cgroups`: as for find().
[[nodiscard]] std::string_view systemd_path(std::string_view cgroups);

// Whether a service with this KillMode takes its tasks along when it stops.
[[nodiscard]] bool kills_tasks(std::string_view kill_mode);

}  // namespace meseta
