#include "planning/questions/first_true.hpp"

#include <algorithm>

#include "engine/base/try.hpp"

namespace meseta::planning {

Result<std::int64_t> first_true(std::int64_t last, std::optional<std::int64_t> guess,
                                const IndexTest& test) {
  std::int64_t failed = -1;
  std::int64_t passed = last + 1;
  std::int64_t next = std::clamp<std::int64_t>(guess.value_or(last), 0, last);
  for (std::int64_t step = 1; passed - failed > 1; step = std::min(step * 2, last + 1)) {
    const Result<bool> holds = test(next);
    TRY(holds);
    (*holds ? passed : failed) = next;
    if (passed > last) {
      next = std::min(failed + step, last);
    } else if (failed < 0 && guess) {
      next = std::max<std::int64_t>(passed - step, 0);
    } else {
      next = failed + (passed - failed) / 2;
    }
  }
  return passed;
}

}  // namespace meseta::planning
