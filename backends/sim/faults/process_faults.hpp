// ProcessFaults simulates the faults that end, restart or pause processes, or erase their disks.
//
// Faults may overlap. A process that several faults have ended or paused starts or resumes only
// after the last of those faults has healed.
#pragma once

#include <array>
#include <functional>
#include <vector>

#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_control.hpp"

namespace meseta {

class ProcessFaults final : public FaultGroup {
 public:
  explicit ProcessFaults(ProcessControl& control) : control_(control) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time now) override;

  // Ends the process and starts it again at once. Does nothing if the process is down.
  void restart(Boot::Role role, std::uint32_t victim);
  // Takes the machine down, calls `meanwhile`, and boots the machine again. The process stays down
  // if another active fault has ended it.
  void reboot(Boot::Role role, std::uint32_t victim, const std::function<void()>& meanwhile);
  // Ends the first `count` processes of the role, calls `meanwhile`, and starts those processes
  // again. Processes that were already down stay down.
  void restart_all(Boot::Role role, std::uint32_t count, const std::function<void()>& meanwhile);

 private:
  // The numbers of active faults that have ended a process's computer (`lost`), ended only the
  // process (`crashed`), or paused the process.
  struct Outages {
    std::uint32_t lost = 0;
    std::uint32_t crashed = 0;
    std::uint32_t paused = 0;

    [[nodiscard]] bool any() const { return lost + crashed > 0; }
  };

  [[nodiscard]] Outages& outages(Boot::Role role, std::uint32_t victim);
  void pause(const Fault& fault);
  void resume(const Fault& fault);
  void take_down(const Fault& fault, std::uint32_t victim);
  void bring_up(const Fault& fault, std::uint32_t victim);
  void boot(Boot::Role role, std::uint32_t victim);

  ProcessControl& control_;
  std::array<std::vector<Outages>, 3>
      outages_;  // Indexed by role, and then by the process's index.
};

}  // namespace meseta
