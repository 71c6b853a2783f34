// TrialBoard is shared memory through which the processes of one trial report to the process that
// forked them.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>

#include "harness/trials/framework_trial.hpp"

namespace meseta::harness {

class TrialBoard {
 public:
  [[nodiscard]] static Result<std::shared_ptr<TrialBoard>> make();

  void report(const TrialOutcome& outcome);
  // Returns the reported outcome, or nothing if there is none. Call this only after the reporting
  // process has exited.
  [[nodiscard]] std::optional<TrialOutcome> reported() const;

  // A counter that keeps increasing unless the cluster's process hangs.
  std::atomic<std::uint64_t> ticks = 0;
  std::atomic<bool> subscribed = false;
  // The trial's latest measured load; see TrialUse. Until the first measurement, the trial is
  // assumed to need a whole CPU.
  std::atomic<std::int64_t> ran_milli = 1'000;
  std::atomic<std::int64_t> waited_milli = 0;
  std::atomic<std::int64_t> memory_bytes = 0;

 private:
  std::atomic<std::size_t> size_ = 0;
  // The encoded outcome. Only the pages that are written use memory.
  std::array<char, 4 << 20> bytes_;
};

}  // namespace meseta::harness
