// Service is a Load that keeps a fixed number of identical tasks running.
//
// A task that ends or is lost is submitted again after a delay. A task that the master refuses with
// TASK_ERROR is not submitted again.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "model/workload/distribution.hpp"
#include "model/workload/load.hpp"

namespace meseta {

class Service final : public Load {
 public:
  struct Options {
    std::uint32_t instances = 0;
    Demand demand;
    Duration start;  // The time at which the service starts, measured from the start of the run.
    // How long each task runs. If unset, tasks never end by themselves.
    std::optional<Distribution> lifetime;
    Duration restart_delay;
    // The probability, in millionths, that a task fails at the end of its lifetime.
    std::uint32_t fail_per_million = 0;
  };

  // `entity` identifies this service's random choices, and must be different for each framework.
  Service(Options options, const Choices& choices, std::uint64_t entity);

  [[nodiscard]] const std::vector<Demand>& demands() const override { return demands_; }
  void begin(Time start) override;
  [[nodiscard]] Time next() const override;
  void advance(Time now, Submissions& to) override;
  void launched(std::uint32_t /*task*/) override {}
  void ended(std::uint32_t task, TaskState state, Time now, Submissions& to) override;
  [[nodiscard]] bool exhausted() const override { return options_.instances == abandoned_; }
  [[nodiscard]] TaskScript script(std::uint32_t task, std::uint32_t attempt) const override;
  [[nodiscard]] Text name(std::uint32_t task, std::uint32_t attempt) const override {
    return number_name(task, attempt);
  }
  [[nodiscard]] std::optional<Name> parse(const Text& name) const override {
    return parse_number_name(name);
  }

 private:
  struct Due {
    Time at;
    std::uint32_t instance;
  };

  Options options_;
  Choices choices_;
  std::uint64_t entity_;
  std::vector<Demand> demands_;
  // The pending submissions. Appending keeps them in order of time, because all have the same
  // delay.
  std::deque<Due> due_;
  std::uint32_t abandoned_ = 0;
};

}  // namespace meseta
