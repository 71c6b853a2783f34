#include "planning/trials/seeds.hpp"

#include "engine/base/try.hpp"
#include "text/flag_value.hpp"

namespace meseta::planning {

Result<Seeds> parse_seeds(const std::string& text, std::uint64_t count_max) {
  const std::size_t dots = text.find("..");
  if (text.find_first_not_of("0123456789.") != std::string::npos)
    return invalid_value("--seeds", text, "a seed such as 7, or a range such as 1..5");
  const auto first = parse_number("--seeds", text.substr(0, dots), 0, kSeedMax);
  TRY(first);
  auto last = first;
  if (dots != std::string::npos) last = parse_number("--seeds", text.substr(dots + 2), 0, kSeedMax);
  TRY(last);
  if (*last < *first) return invalid_value("--seeds", text, "A..B with A not greater than B");
  const Seeds seeds{*first, *last};
  if (seeds.count() > count_max) {
    return invalid_value("--seeds", text, "at most " + std::to_string(count_max) + " seeds");
  }
  return seeds;
}

}  // namespace meseta::planning
