// MachineDaemons starts and stops the daemons of a machine: etcd, the master and the agent. They
// run either as systemd units or as child processes of this process.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/accounts/machine_folder.hpp"

namespace meseta::cli {

enum class DaemonKind : std::uint8_t { Etcd, Master, Agent };
// The daemons in the order in which they start.
inline constexpr std::array kDaemonKinds{DaemonKind::Etcd, DaemonKind::Master, DaemonKind::Agent};

[[nodiscard]] std::string daemon_name(DaemonKind part);
[[nodiscard]] std::vector<std::string> command_of_daemon(DaemonKind part,
                                                         const accounts::MachineFolder& folder);

class MachineDaemons {
 public:
  MachineDaemons() = default;
  MachineDaemons(const MachineDaemons&) = delete;
  MachineDaemons& operator=(const MachineDaemons&) = delete;
  virtual ~MachineDaemons() = default;

  // Starts the daemon, unless it is already running.
  [[nodiscard]] virtual Result<void> start(DaemonKind part) = 0;
  // Returns an error with the last line of the daemon's log if the daemon was started and has
  // exited.
  [[nodiscard]] virtual Result<void> check(DaemonKind part) = 0;
  // Returns where to find the daemon's log, as a file path or a command.
  [[nodiscard]] virtual std::string log_of(DaemonKind part) const = 0;
  // Stops all daemons and waits until they have exited. They will also not start when the machine
  // boots.
  virtual void stop() = 0;
  // For child processes, restarts daemons that fail until this process receives SIGINT, SIGTERM or
  // SIGHUP. For systemd units, returns immediately.
  virtual void supervise() = 0;
};

[[nodiscard]] std::unique_ptr<MachineDaemons> child_daemons(const accounts::MachineFolder& folder);
[[nodiscard]] std::unique_ptr<MachineDaemons> unit_daemons(const accounts::MachineFolder& folder);
// Fails if the daemons cannot run as systemd units, for example because systemd is not running or
// the units are not installed.
[[nodiscard]] Result<void> check_units(const accounts::MachineFolder& folder);

}  // namespace meseta::cli
