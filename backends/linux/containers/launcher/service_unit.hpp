// ServiceUnit is the systemd service that runs this process.
//
// A task stays in the cgroup of the service that runs its agent, even while the agent restarts.
// When a service stops, systemd kills all processes in its cgroup, unless the service's KillMode
// says otherwise.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta {

struct ServiceUnit {
  std::string name;  // The name of the unit, such as `meseta-agent.service`.
  // True if a user's service manager runs the service, and false if the system's manager does.
  bool is_user_unit = false;

  // Returns the service that the process belongs to, or nullopt if it belongs to no service.
  // `cgroups` is the text of /proc/self/cgroup.
  [[nodiscard]] static std::optional<ServiceUnit> find(std::string_view cgroups);

  // Asks `systemctl` for the service's KillMode, such as `process`, and blocks for at most
  // `patience`. Returns an empty string if there is no answer.
  [[nodiscard]] std::string kill_mode(const std::string& systemctl = "systemctl",
                                      Duration patience = seconds(10)) const {
    return property("KillMode", systemctl, patience);
  }
  // Asks `systemctl` for the service's property `key`, whose value must be short, and blocks for at
  // most `patience`. Returns an empty string if there is no answer.
  [[nodiscard]] std::string property(const std::string& key,
                                     const std::string& systemctl = "systemctl",
                                     Duration patience = seconds(10)) const;

  // Starts the delegated systemd scope `scope` in the root slice of the service's manager, unless
  // the scope's cgroup `folder` already has processes. An idle process keeps the scope alive. This
  // function is thread-safe, and blocks until the scope is running.
  [[nodiscard]] Result<void> start_scope(const std::string& scope, const std::string& folder) const;
};

// Returns a process's cgroup path in the hierarchy that systemd manages. `cgroups` is the text of
// /proc/PID/cgroup.
[[nodiscard]] std::string_view systemd_path(std::string_view cgroups);

// Returns true if systemd kills the tasks of a service with this KillMode when the service stops.
[[nodiscard]] bool kills_tasks(std::string_view kill_mode);

}  // namespace meseta
