// These functions read the tables `instance_events` and `machine_events` of Google's cluster trace
// of 2019 (version 3). The files have one JSON object for each event, in any order.
//
// Each instance becomes a job with one task. Its duration is the sum of all its recorded runs:
//
//     SUBMIT    SCHEDULE      EVICT   SUBMIT  SCHEDULE     FINISH
//        |- waits -|--- ran ---|---------------|--- ran ---|
//
// Times are in microseconds, and the trace begins at 600 s. The time 0 means before the trace, and
// 2^63 - 1 means after the trace. Resources are fractions of the largest machine, whose size is not
// published.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// The size of the largest machine, which the trace writes as the amount 1.0.
struct GoogleMachine {
  std::int64_t cpus_milli = 0;
  std::int64_t mem_mib = 0;
};

// Parses the table `instance_events`. The jobs get the labels `tier` and `priority`. `file` is the
// file's name in error messages.
[[nodiscard]] Result<Recording> read_google_instances(std::string_view bytes, std::string_view file,
                                                      const GoogleMachine& largest);

// Parses the table `machine_events`. Returns the machines that ever have a capacity, ordered by id,
// each with the largest capacity that was recorded for it.
[[nodiscard]] Result<std::vector<TraceNode>> read_google_machines(std::string_view bytes,
                                                                  std::string_view file,
                                                                  const GoogleMachine& largest);

}  // namespace meseta
