#include "planning/import/slurm_features.hpp"

#include <algorithm>
#include <string>

namespace meseta::planning {

namespace {

// Parses a feature expression into a list of alternatives. An empty list signals an error.
class FeatureParser {
 public:
  using Choices = std::vector<placement::Selector>;

  explicit FeatureParser(std::string_view text) : rest_(text) {}

  Choices parse() {
    Choices found = expression(0);
    return rest_.empty() ? found : Choices();
  }

 private:
  static constexpr std::size_t kChoicesMax = 64;
  static constexpr int kNestingMax = 8;

  bool take(char c) {
    if (!rest_.starts_with(c)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  // Slurm evaluates from left to right, so `&` does not bind more tightly than `|`.
  Choices expression(int depth) {
    Choices left = term(depth);
    while (!left.empty()) {
      const bool either = take('|');
      if (!either && !take('&') && !take(',')) break;
      const Choices right = term(depth);
      if (either) {
        left.insert(left.end(), right.begin(), right.end());
      } else {
        left = conjunction_of(left, right);
      }
      if (right.empty() || left.size() > kChoicesMax) return {};
    }
    return left;
  }

  Choices term(int depth) {
    Choices found;
    if (const bool round = take('('); round || take('[')) {
      if (depth < kNestingMax) found = expression(depth + 1);
      if (!take(round ? ')' : ']')) return {};
    } else if (const auto name = rest_.substr(0, rest_.find_first_of("&|,()[]*")); !name.empty()) {
      found.emplace_back().push_back({.property = std::string(name)});
      rest_.remove_prefix(name.size());
    }
    if (found.empty() || !take('*')) return found;
    rest_.remove_prefix(std::min(rest_.find_first_not_of("0123456789"), rest_.size()));
    return Choices(1);  // With a count, only some nodes need the feature, so impose no condition.
  }

  std::string_view rest_;
};

}  // namespace

std::optional<SlurmFeatures> slurm_features(std::string_view text) {
  constexpr std::size_t kExpressionBytesMax = 1024;
  if (text.size() > kExpressionBytesMax) return std::nullopt;
  SlurmFeatures features{text.empty() ? FeatureParser::Choices(1) : FeatureParser(text).parse(),
                         text.find_first_of("[*") != std::string_view::npos};
  return features.any_of.empty() ? std::nullopt : std::optional(features);
}

std::vector<placement::Selector> conjunction_of(const std::vector<placement::Selector>& a,
                                                const std::vector<placement::Selector>& b) {
  std::vector<placement::Selector> all;
  for (const placement::Selector& first : a) {
    for (const placement::Selector& second : b) {
      placement::Selector& combined = all.emplace_back(first);
      combined.insert(combined.end(), second.begin(), second.end());
    }
  }
  return all;
}

}  // namespace meseta::planning
