// ProcessControl is what faults can do to the processes of a World.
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
  // A computer and its process, which is invalid while it is down.
  struct Seat {
    Place place;
    NodeId node;
  };

  ProcessControl() = default;
  ProcessControl(const ProcessControl&) = delete;
  ProcessControl& operator=(const ProcessControl&) = delete;

  // The computer ends, with its process, its tasks, unsynced writes, and all links. Its peers are
  // not told. Does nothing if it has ended before.
  virtual void vanish(Boot::Role role, std::uint32_t index) = 0;
  // The process ends, and its peers are told. The computer and its other processes run on.
  virtual void end(Boot::Role role, std::uint32_t index) = 0;
  // The process starts with what is on the disk. Its computer boots if it had ended. Does nothing
  // if the process is up.
  virtual void boot(Boot::Role role, std::uint32_t index) = 0;
  // Paused processes handle no events and answer no pings.
  virtual void pause(Boot::Role role, std::span<const std::uint32_t> indices) = 0;
  virtual void resume(Boot::Role role, std::span<const std::uint32_t> indices) = 0;
  // Erases the disk of a process that is down.
  virtual void reformat(Boot::Role role, std::uint32_t index) = 0;

  [[nodiscard]] virtual Seat seat(Boot::Role role, std::uint32_t index) const = 0;
  // The clock of a process that starts there now.
  [[nodiscard]] virtual Skew skew(Boot::Role role, std::uint32_t index) const = 0;
  // The leading master and its index, if there is one.
  [[nodiscard]] virtual const Master* leader() const = 0;
  [[nodiscard]] virtual std::optional<std::uint32_t> leading_master() const = 0;

 protected:
  ~ProcessControl() = default;
};

using Hands [[deprecated("use ProcessControl")]] = ProcessControl;

}  // namespace meseta
