// MachineRoom is what the machine has left for trials. May one more start?
//
// Trials mostly wait, so many fit on a processor. What they really use decides, not the load of
// other programs, which would stop them for good.
#pragma once

#include <cstdint>
#include <span>
#include <string>

namespace meseta::harness {

struct MachineRoom {
  std::int64_t cpus_milli = 1'000;
  std::int64_t free_bytes = INT64_MAX;
};

// Within the affinity and the cgroups of this process. `root` is the folder with `proc` and `sys`.
[[nodiscard]] MachineRoom read_machine_room(const std::string& root = "");

struct TrialLoad {
  bool subscribed = false;
  std::int64_t ran_milli = 0;  // Thousandths of the time, see TrialUse.
  std::int64_t waited_milli = 0;
  std::int64_t memory_bytes = 0;
};

// Each trial is expected to grow to `trial_bytes`. There is always room for one.
[[nodiscard]] bool has_room(const MachineRoom& room, std::span<const TrialLoad> running,
                            std::int64_t trial_bytes);

}  // namespace meseta::harness
