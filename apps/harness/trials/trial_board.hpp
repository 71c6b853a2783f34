// TrialBoard is the memory that the processes of one trial share with the one that has forked them.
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
  // Only after the process that reports has ended.
  [[nodiscard]] std::optional<TrialOutcome> reported() const;

  std::atomic<std::uint64_t> ticks = 0;  // It grows unless the cluster hangs.
  std::atomic<bool> subscribed = false;
  // The latest use, see TrialUse. Until it is measured, the trial needs a whole processor.
  std::atomic<std::int64_t> ran_milli = 1'000;
  std::atomic<std::int64_t> waited_milli = 0;
  std::atomic<std::int64_t> memory_bytes = 0;

 private:
  std::atomic<std::size_t> size_ = 0;
  std::array<char, 4 << 20> bytes_;  // Only the pages that are written take memory.
};

}  // namespace meseta::harness
