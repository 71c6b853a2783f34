// MachineDaemons are etcd, the master and the agent of a machine: as units of systemd, or as
// children of this process.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/accounts/machine_folder.hpp"

namespace meseta::cli {

enum class Part : std::uint8_t { Etcd, Master, Agent };
inline constexpr std::array kParts{Part::Etcd, Part::Master, Part::Agent};  // As they start.

[[nodiscard]] std::string part_name(Part part);
[[nodiscard]] std::vector<std::string> command_of_part(Part part,
                                                       const accounts::MachineFolder& folder);

class MachineDaemons {
 public:
  MachineDaemons() = default;
  MachineDaemons(const MachineDaemons&) = delete;
  MachineDaemons& operator=(const MachineDaemons&) = delete;
  virtual ~MachineDaemons() = default;

  // Unless it runs already.
  [[nodiscard]] virtual Result<void> start(Part part) = 0;
  // An error with the end of its log if it was started, and has ended.
  [[nodiscard]] virtual Result<void> check(Part part) = 0;
  [[nodiscard]] virtual std::string log_of(Part part) const = 0;  // How to read it.
  // Returns when all have ended. They do not start with the machine any more.
  virtual void stop() = 0;
  // Keeps them running until SIGINT or SIGTERM, if that is for this process to do.
  virtual void supervise() = 0;
};

[[nodiscard]] std::unique_ptr<MachineDaemons> child_daemons(const accounts::MachineFolder& folder);
[[nodiscard]] std::unique_ptr<MachineDaemons> unit_daemons(const accounts::MachineFolder& folder);
// Refused: systemd does not run, or lacks the units.
[[nodiscard]] Result<void> check_units(const accounts::MachineFolder& folder);

}  // namespace meseta::cli
