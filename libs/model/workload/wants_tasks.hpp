// WantsTasks is how a SchedulerPolicy says how many tasks it wants to run at all times.
//
// A policy derives from it as well, and then its runs have `availability` and `outage`:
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
