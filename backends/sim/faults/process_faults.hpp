// ProcessFaults is the faults that end, restart or pause processes, or erase their disks.
//
// Faults may overlap: a process that several faults have ended or paused starts or resumes after
// the last of them has healed.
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

  // The process ends and starts again at once. Does nothing if it is down.
  void restart(Boot::Role role, std::uint32_t victim);
  // The machine goes down, and boots after `meanwhile`. Then it stays down if another fault holds
  // it.
  void reboot(Boot::Role role, std::uint32_t victim, const std::function<void()>& meanwhile);
  // The first `count` processes of the role end, and start again after `meanwhile`. Those that are
  // down stay down.
  void restart_all(Boot::Role role, std::uint32_t count, const std::function<void()>& meanwhile);

 private:
  // The number of active faults that ended a computer, ended its process, and paused it.
  struct Taken {
    std::uint32_t lost = 0;
    std::uint32_t crashed = 0;
    std::uint32_t paused = 0;

    [[nodiscard]] bool any() const { return lost + crashed > 0; }
  };

  [[nodiscard]] Taken& taken(Boot::Role role, std::uint32_t victim);
  void pause(const Fault& fault);
  void resume(const Fault& fault);
  void take(const Fault& fault, std::uint32_t victim);
  void give_back(const Fault& fault, std::uint32_t victim);
  void boot(Boot::Role role, std::uint32_t victim);

  ProcessControl& control_;
  std::array<std::vector<Taken>, 3> taken_;  // By role and index.
};

}  // namespace meseta
