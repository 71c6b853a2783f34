// ImageHealth tracks the health of one container according to its image's HEALTHCHECK, with
// Docker's rules. It decides when the check command runs next, and what the results mean. It does
// no I/O.
//
//     starting --a pass--> healthy <--a pass-- unhealthy
//         \                   \--`retries` failures in a row--^
//          \--`retries` failures after the grace--------------^
//
// The grace is the HEALTHCHECK's start period. After the grace, Docker checks a starting container
// only once per interval. ImageHealth keeps using the shorter start interval until the container is
// healthy or unhealthy, so that it becomes ready sooner. Failures of these additional runs do not
// count.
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
  // `words` is the image's HEALTHCHECK, encoded as in common/health_words.hpp, and must include a
  // program. `replacements` are the task's own values for the check's five numbers, which override
  // the image's. See api/image_check.hpp.
  ImageHealth(const std::vector<std::string>& words, std::span<const std::string> replacements,
              Time now);

  [[nodiscard]] const std::vector<std::string>& command() const { return command_; }
  [[nodiscard]] Duration timeout() const { return timeout_; }
  [[nodiscard]] Time next_run() const { return next_run_; }

  // Records the result of one run of the check. Returns whether the container is healthy, or
  // nullopt if there is nothing to report. A container that stays unhealthy is reported again only
  // rarely, because it may run for months.
  [[nodiscard]] std::optional<bool> record_result(bool has_passed, Time now);

 private:
  std::vector<std::string> command_;
  Duration interval_;
  Duration timeout_;
  Duration start_interval_;
  std::int64_t retries_;
  Time start_period_end_;  // While the container is starting, a failure before this time does not
                           // count.
  Time next_run_;
  std::int64_t failures_ = 0;
  bool is_starting_ = true;
};

}  // namespace meseta
