// Batch is a Load of identical tasks, each of which runs to completion once.
//
// A lost task is submitted again immediately, but a failed task is not. Every attempt of a task has
// the same duration and the same outcome.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "model/workload/arrivals.hpp"
#include "model/workload/distribution.hpp"
#include "model/workload/load.hpp"

namespace meseta {

class Batch final : public Load {
 public:
  struct Options {
    std::uint32_t tasks = 0;
    Demand demand;
    Duration start;  // The time at which the batch starts, measured from the start of the run.
    Arrivals arrivals;
    Distribution duration;
    // The probability, in millionths, that a task fails instead of finishing.
    std::uint32_t fail_per_million = 0;
    std::uint32_t hang_per_million = 0;  // The probability, in millionths, that a task never ends.
  };

  // `entity` identifies this batch's random choices, and must be different for each framework.
  Batch(Options options, const Choices& choices, std::uint64_t entity);

  [[nodiscard]] const std::vector<Demand>& demands() const override { return demands_; }
  void begin(Time start) override { start_ = start + options_.start; }
  [[nodiscard]] Time next() const override;
  void advance(Time now, Submissions& to) override;
  void launched(std::uint32_t /*task*/) override {}
  void ended(std::uint32_t task, TaskState state, Time now, Submissions& to) override;
  [[nodiscard]] bool exhausted() const override { return arrivals_.done(); }
  [[nodiscard]] TaskScript script(std::uint32_t task, std::uint32_t attempt) const override;
  [[nodiscard]] Text name(std::uint32_t task, std::uint32_t attempt) const override {
    return number_name(task, attempt);
  }
  [[nodiscard]] std::optional<Name> parse(const Text& name) const override {
    return parse_number_name(name);
  }
  [[nodiscard]] bool resubmits_only_at_once() const override { return true; }
  // The estimate is capped to save memory, because a scenario can have many thousands of batches
  // and can end before they have submitted all their tasks.
  [[nodiscard]] std::uint32_t tasks_expected() const override {
    return std::min(options_.tasks, 4096U);
  }

 private:
  Options options_;
  Choices choices_;
  std::uint64_t entity_;
  std::vector<Demand> demands_;
  ArrivalTimes arrivals_;
  std::uint32_t submitted_ = 0;
  Time start_;
};

}  // namespace meseta
