// These functions read `cluster_job_log` and `cluster_machine_list` from Microsoft's Philly trace.
//
// A job's duration is the sum of all its attempts, and it uses the GPU cards of its last attempt.
// It has one task for each machine. If it used different numbers of cards on its machines, the task
// size is their greatest common divisor: 8 + 4 cards become three tasks of 4 cards. The trace
// begins with the first submission.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// The CPUs and memory that are assumed for each GPU card, because the trace records only cards.
struct PhillyCard {
  std::int64_t cpus_milli = 1000;
  std::int64_t mem_mib = 0;
};

// Parses `cluster_job_log`. The jobs get the labels `vc` and `user`. `file` is the file's name in
// error messages.
[[nodiscard]] Result<Recording> read_philly_jobs(std::string_view bytes, std::string_view file,
                                                 const PhillyCard& card);

// Parses `cluster_machine_list`. The memory size of a GPU card, such as `24GB`, is used as its
// model.
[[nodiscard]] Result<std::vector<TraceNode>> read_philly_machines(std::string_view bytes,
                                                                  std::string_view file,
                                                                  const PhillyCard& card);
// Like read_philly_machines(), but reports in `warnings` what was skipped. `warnings` can be null.
[[nodiscard]] Result<std::vector<TraceNode>> read_philly_machine_table(
    std::string_view bytes, std::string_view file, const PhillyCard& card,
    std::vector<std::string>* warnings);

}  // namespace meseta
