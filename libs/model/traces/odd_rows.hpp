// OddRows counts the rows of a file that have the same irregularity, so that they are reported in a
// single warning.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

struct OddRows {
  std::size_t count = 0;
  std::size_t first = 0;
  std::string example;

  void add(std::size_t row, std::string_view text) {
    if (count++ > 0) return;
    first = row;
    example = text;
  }
  void report(std::string_view file, const std::string& what, std::vector<std::string>& to) const {
    if (count == 0) return;
    to.push_back(std::string(file) + ":" + std::to_string(first) + ": " + what +
                 " (rows like this: " + std::to_string(count) + ")");
  }
};

// BadRows counts the rows of a log that cannot be parsed. Published logs contain a few such rows,
// which are skipped. If there are many, the file probably has a different format.
class BadRows {
 public:
  void add(const Refusal& why) {
    if (count_++ == 0) first_ = why;
  }
  // Decides whether the bad rows can be skipped, given the number of `good` rows. If at most 1 % of
  // the rows are bad, or only one row beside at least two good rows, adds a warning and succeeds.
  // Otherwise returns the first error. If `warnings` is null, any bad row is an error.
  [[nodiscard]] Result<void> check_skippable(std::size_t good,
                                             std::vector<std::string>* warnings) const {
    if (!first_) return {};
    const bool few = count_ * 100 <= good + count_ || (count_ == 1 && good > 1);
    if (!few || warnings == nullptr) return std::unexpected(*first_);
    warnings->push_back(first_->message + "; the row is left out (rows that cannot be read: " +
                        std::to_string(count_) + ")");
    return {};
  }

 private:
  std::size_t count_ = 0;
  std::optional<Refusal> first_;
};

}  // namespace meseta
