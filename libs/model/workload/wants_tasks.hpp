// WantsTasks lets a SchedulerPolicy declare how many tasks it wants to have running at all times.
//
// If a policy also derives from this class, the results of its runs include `availability` and
// `outage`:
//
//     class Keeper : public meseta::SchedulerPolicy, public meseta::WantsTasks {
//      public:
//       Keeper() : WantsTasks(3) {}
#pragma once

#include <cstdint>

namespace meseta {

class WantsTasks {
 public:
  explicit WantsTasks(std::uint32_t tasks) : tasks_(tasks) {}

  [[nodiscard]] std::uint32_t wanted_tasks() const { return tasks_; }

 private:
  std::uint32_t tasks_;
};

}  // namespace meseta
