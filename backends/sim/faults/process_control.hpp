// ProcessControl is the interface through which faults end, start and pause the processes of a
// World.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

#include "backends/sim/links.hpp"
#include "backends/sim/sim_clock.hpp"
#include "engine/event/reports.hpp"

namespace meseta {

class Master;

class ProcessControl {
 public:
  // A computer and the process that runs on it. `node` is invalid while the process is down.
  struct Seat {
    Place place;
    NodeId node;
  };

  ProcessControl() = default;
  ProcessControl(const ProcessControl&) = delete;
  ProcessControl& operator=(const ProcessControl&) = delete;

  // Ends the computer, together with its process, its tasks, its unsynced writes and all its
  // connections. Its peers are not notified. Does nothing if the computer has already ended.
  virtual void vanish(Boot::Role role, std::uint32_t index) = 0;
  // Ends the process and closes its sessions, so its peers are notified. The computer and its other
  // processes keep running.
  virtual void end(Boot::Role role, std::uint32_t index) = 0;
  // Starts the process with the records on its disk, and boots its computer first if that has
  // ended. Does nothing if the process is already up.
  virtual void boot(Boot::Role role, std::uint32_t index) = 0;
  // Paused processes handle no events and answer no pings.
  virtual void pause(Boot::Role role, std::span<const std::uint32_t> indices) = 0;
  virtual void resume(Boot::Role role, std::span<const std::uint32_t> indices) = 0;
  // Erases the disk of a process that is down.
  virtual void reformat(Boot::Role role, std::uint32_t index) = 0;

  [[nodiscard]] virtual Seat seat(Boot::Role role, std::uint32_t index) const = 0;
  // Returns the clock skew that this process would have if it started now.
  [[nodiscard]] virtual Skew skew(Boot::Role role, std::uint32_t index) const = 0;
  // leader() returns the leading master, or null if there is none. leading_master() returns the
  // index of that master.
  [[nodiscard]] virtual const Master* leader() const = 0;
  [[nodiscard]] virtual std::optional<std::uint32_t> leading_master() const = 0;

 protected:
  ~ProcessControl() = default;
};

using Hands [[deprecated("use ProcessControl")]] = ProcessControl;

}  // namespace meseta
