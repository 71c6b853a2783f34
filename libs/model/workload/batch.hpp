// Batch is a number of equal tasks, each of which ends once.
//
// A lost task is submitted again at once. A failed task is not. Each attempt of a task runs equally
// long and ends in the same way.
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
    Duration start;  // From the start of the run.
    Arrivals arrivals;
    Distribution duration;
    std::uint32_t fail_per_million = 0;  // Probability that a task fails instead of finishing.
    std::uint32_t hang_per_million = 0;  // Probability that a task never ends.
  };

  // `entity` names its random choices. It must differ between frameworks.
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
  // A scenario can have many thousands of batches, and end before they do.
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
