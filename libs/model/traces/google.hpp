// google.hpp reads the tables `instance_events` and `machine_events` of Google's cluster trace of
// 2019 (version 3), with one JSON object for each event, in any order.
//
// An instance becomes a job of one task, which runs as long as all its recorded runs together:
//
//     SUBMIT    SCHEDULE      EVICT   SUBMIT  SCHEDULE     FINISH
//        |- waits -|--- ran ---|---------------|--- ran ---|
//
// Times are in microseconds. The trace begins at 600 s. 0 is before it and 2^63 - 1 is after it.
// Resources are fractions of the largest machine, whose size is not published.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// What a resource of 1.0 is.
struct GoogleMachine {
  std::int64_t cpus_milli = 0;
  std::int64_t mem_mib = 0;
};

// The labels are `tier` and `priority`. `file` is the name in errors.
[[nodiscard]] Result<Recording> read_google_instances(std::string_view bytes, std::string_view file,
                                                      const GoogleMachine& largest);

// Each machine that has a capacity at some time, with its largest one. Ordered by id.
[[nodiscard]] Result<std::vector<TraceNode>> read_google_machines(std::string_view bytes,
                                                                  std::string_view file,
                                                                  const GoogleMachine& largest);

}  // namespace meseta
