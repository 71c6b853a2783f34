// RunnerTask is what a Runner knows of one task. It is small, as there can be millions.
#pragma once

#include <cstdint>

#include "engine/base/time.hpp"

namespace meseta {

struct RunnerTask {
  enum class Phase : std::uint8_t { None, Waiting, Launched, Running, Over };

  Time since;                       // Time of its submission.
  std::uint64_t agent = 0;          // The AgentId as a word, once launched.
  std::uint32_t next = UINT32_MAX;  // Links the waiting tasks of one demand, or all live tasks.
  std::uint32_t previous = UINT32_MAX;
  std::uint32_t attempt = 0;
  std::uint32_t demand : 24 = 0;
  Phase phase : 8 = Phase::None;
};
static_assert(sizeof(RunnerTask) == 32);

}  // namespace meseta
