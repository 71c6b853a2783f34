// A TaskLoad is a number of short tasks that one framework launches.
//
// Without a rate it fills each offer at once. With one, tasks arrive at fixed times, whether or not
// the master keeps up, and the framework holds its offers until then.
#pragma once

#include <cstdint>
#include <vector>

#include "api/encoding.hpp"

namespace meseta::bench {

struct TaskLoad {
  api::Encoding encoding = api::Encoding::Protobuf;
  std::uint32_t tasks = 0;
  std::uint32_t rate = 0;  // Tasks that arrive in a second. 0: all are there from the start.

  struct Result {
    double seconds = 0;             // From the first launch to the end of the last task.
    std::vector<double> latencies;  // From a launch or an arrival to RUNNING, in ms.
  };
  // Runs until all tasks have ended.
  [[nodiscard]] Result run(std::uint16_t port) const;
};

}  // namespace meseta::bench
