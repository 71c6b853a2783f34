// run_v0_load() is a TaskLoad without a rate, over the v0 protocol in the HTTP form of libmesos.
#pragma once

#include <cstdint>

namespace meseta::bench {

enum class V0Dialect : std::uint8_t { Classic, Calls };

// Returns the seconds from the first launch to the end of the last task. A failure ends the
// program.
[[nodiscard]] double run_v0_load(std::uint16_t port, std::uint32_t tasks, V0Dialect dialect);

}  // namespace meseta::bench
