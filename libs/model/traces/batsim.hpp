// read_batsim() reads a workload of the Batsim simulator, which is a JSON object with `jobs` and
// `profiles`.
//
// A job gets one task for each resource that its `res` requests. The job's profile says how long it
// runs, as a delay, an amount of computation, or a sequence of profiles. Communication takes no
// time. A job fails if its profile has a `ret` other than 0, or when it exceeds its `walltime`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// The CPUs, memory and speed of one Batsim resource, which runs one task.
struct BatsimHost {
  std::int64_t cpus_milli = 1000;
  std::int64_t mem_mib = 0;
  // The speed of the host. If it is not set, a profile with an amount of computation is an error.
  std::optional<std::int64_t> megaflops;
};

// Parses a Batsim workload. The jobs get the label `profile`. `file` is the file's name in error
// messages.
[[nodiscard]] Result<Recording> read_batsim(std::string_view bytes, std::string_view file,
                                            const BatsimHost& host);

}  // namespace meseta
