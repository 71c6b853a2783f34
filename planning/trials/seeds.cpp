#include "planning/trials/seeds.hpp"

#include "text/flag_value.hpp"

namespace meseta::cli {

Result<Seeds> parse_seeds(const std::string& text, std::uint64_t count_max) {
  const std::size_t dots = text.find("..");
  const auto first = parse_number("--seeds", text.substr(0, dots), 0, kSeedMax);
  if (!first) return tl::unexpected(first.error());
  auto last = first;
  if (dots != std::string::npos) last = parse_number("--seeds", text.substr(dots + 2), 0, kSeedMax);
  if (!last) return tl::unexpected(last.error());
  if (*last < *first) return invalid_value("--seeds", text, "A..B with A not greater than B");
  const Seeds seeds{*first, *last};
  if (seeds.count() > count_max) {
    return invalid_value("--seeds", text, "at most " + std::to_string(count_max) + " seeds");
  }
  return seeds;
}

}  // namespace meseta::cli
