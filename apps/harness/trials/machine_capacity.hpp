// MachineCapacity is the CPU and memory that this machine has available for trials. has_room() uses
// it to decide whether another trial may start.
//
// Trials mostly wait, so many fit on one CPU. The decision depends on the CPU time that the trials
// themselves use. It ignores the load of other programs, which could otherwise block trials
// forever.
#pragma once

#include <cstdint>
#include <span>
#include <string>

namespace meseta::harness {

struct MachineCapacity {
  std::int64_t cpus_milli = 1'000;
  std::int64_t free_bytes = INT64_MAX;
};

// Returns the CPUs and free memory that this process may use, given its CPU affinity and cgroups.
// `root` is the folder that contains `proc` and `sys`.
[[nodiscard]] MachineCapacity read_machine_capacity(const std::string& root = "");

struct TrialLoad {
  bool subscribed = false;
  // The CPU time that the trial has used, in thousandths of the elapsed time. See TrialUse.
  std::int64_t ran_milli = 0;
  std::int64_t waited_milli = 0;
  std::int64_t memory_bytes = 0;
};

// Returns true if another trial may start. Each trial is expected to grow to `trial_bytes` of
// memory. The result is always true if no trial is running.
[[nodiscard]] bool has_room(const MachineCapacity& capacity, std::span<const TrialLoad> running,
                            std::int64_t trial_bytes);

}  // namespace meseta::harness
