// batsim.hpp reads a workload of the simulator Batsim: a JSON object with `jobs` and `profiles`.
//
// A job of `res` resources has as many tasks. Its profile says how long it runs: a delay, an amount
// of computation, or a sequence of profiles. Communication takes no time. A job fails if its
// profile has a `ret` other than 0, or when it exceeds its `walltime`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/base/result.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

// One resource of Batsim.
struct BatsimHost {
  std::int64_t cpus_milli = 1000;
  std::int64_t mem_mib = 0;
  std::optional<std::int64_t> megaflops;  // Its speed. Without: a computation is an error.
};

// The label is `profile`. `file` is the name in errors.
[[nodiscard]] Result<Recording> read_batsim(std::string_view bytes, std::string_view file,
                                            const BatsimHost& host);

}  // namespace meseta
