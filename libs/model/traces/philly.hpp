// philly.hpp reads `cluster_job_log` and `cluster_machine_list` of Microsoft's Philly trace.
//
// A job runs as long as all its attempts together, on the GPU cards of its last attempt. It has one
// task for each machine. If the machines differ, its tasks get the largest size that divides them:
// 8 + 4 cards become three tasks of 4. The trace begins with the first submission.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// What comes with each GPU card. The trace has no other resources than cards.
struct PhillyCard {
  std::int64_t cpus_milli = 1000;
  std::int64_t mem_mib = 0;
};

// The labels are `vc` and `user`. `file` is the name in errors.
[[nodiscard]] Result<Recording> read_philly_jobs(std::string_view bytes, std::string_view file,
                                                 const PhillyCard& card);

// The model of a card is its memory, such as `24GB`.
[[nodiscard]] Result<std::vector<TraceNode>> read_philly_machines(std::string_view bytes,
                                                                  std::string_view file,
                                                                  const PhillyCard& card);
// The same, with `warnings` for what was left out. It can be null.
[[nodiscard]] Result<std::vector<TraceNode>> read_philly_machine_table(
    std::string_view bytes, std::string_view file, const PhillyCard& card,
    std::vector<std::string>* warnings);

}  // namespace meseta
