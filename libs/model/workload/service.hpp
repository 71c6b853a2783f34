// Service keeps a number of equal tasks running.
//
// A task that ends or is lost is submitted again after a delay. A task that the master refuses
// (ERROR) is not.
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
    Duration start;                        // From the start of the run.
    std::optional<Distribution> lifetime;  // Without: tasks do not end by themselves.
    Duration restart_delay;
    std::uint32_t fail_per_million = 0;  // Tasks that fail at the end of their lifetime.
  };

  // `entity` names its random choices. It must differ between frameworks.
  Service(Options options, const Choices& choices, std::uint64_t entity);

  [[nodiscard]] const std::vector<Demand>& demands() const override { return demands_; }
  void begin(Time start) override;
  [[nodiscard]] Time next() const override;
  void advance(Time now, Submissions& to) override;
  void launched(std::uint32_t /*task*/) override {}
  void ended(std::uint32_t task, TaskState state, Time now, Submissions& to) override;
  [[nodiscard]] bool exhausted() const override { return options_.instances == given_up_; }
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
  std::deque<Due> due_;  // In order, because the delay is the same for all.
  std::uint32_t given_up_ = 0;
};

}  // namespace meseta
