#include "planning/import/json_milli.hpp"

#include <cmath>

#include "engine/resources/text_cursor.hpp"

namespace meseta::planning {

std::int64_t json_milli(Json value, const std::string& owner, const std::string& field,
                        ClusterSnapshot& snapshot) {
  const double milli = number_in(value, "") * 1000;
  if (value.is_number() && milli >= 0 && milli <= static_cast<double>(kSeenMilliMax)) {
    return std::llround(milli);
  }
  snapshot.fail(quote_input(owner) + ": " + field + " is " + quote_input(simdjson::minify(value)) +
                "; expected a number from 0 to 1000000000");
  return 0;
}

}  // namespace meseta::planning
