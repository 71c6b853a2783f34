// ImageHealth is the health of one container by the HEALTHCHECK of its image, as Docker judges it.
// It says when the command is run next, and what its results mean. It does no I/O.
//
//     starting --a pass--> healthy <--a pass-- unhealthy
//         \                   \--`retries` failures in a row--^
//          \--`retries` failures after the grace--------------^
//
// Docker runs the command of a starting container only once in each interval, unless it is in its
// grace. Here it runs at the shorter interval of the grace until there is a verdict, so that a
// container is ready sooner. The failures of these additional runs do not count.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class ImageHealth {
 public:
  // `words` are the health words of the image, and must name a program. `replacements` are the
  // numbers that the task has in place of them. See api/image_check.hpp.
  ImageHealth(const std::vector<std::string>& words, std::span<const std::string> replacements,
              Time now);

  [[nodiscard]] const std::vector<std::string>& command() const { return command_; }
  [[nodiscard]] Duration timeout() const { return timeout_; }
  [[nodiscard]] Time next_run() const { return next_run_; }

  // Takes the result of a run. Returns whether the container is healthy, or nothing if that is no
  // news. A container that stays unhealthy is seldom reported again, as it may run for months.
  [[nodiscard]] std::optional<bool> hear(bool has_passed, Time now);

 private:
  std::vector<std::string> command_;
  Duration interval_;
  Duration timeout_;
  Duration start_interval_;
  std::int64_t retries_;
  Time counts_from_;  // A failure of a starting container before this time does not count.
  Time next_run_;
  std::int64_t failures_ = 0;
  bool is_starting_ = true;
};

}  // namespace meseta
