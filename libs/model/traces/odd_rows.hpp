// OddRows are rows of a file that are odd in the same way. They are reported together.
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

// The rows of a log that cannot be read. Published logs have a few. With many, the file is probably
// of another format.
class BadRows {
 public:
  void add(const Refusal& why) {
    if (count_++ == 0) first_ = why;
  }
  // A warning, or else the first error. `warnings` is null if no row may be left out.
  [[nodiscard]] Result<void> judge(std::size_t good, std::vector<std::string>* warnings) const {
    if (!first_) return {};
    const bool few = count_ * 100 <= good + count_ || (count_ == 1 && good > 1);
    if (!few || warnings == nullptr) return tl::unexpected(*first_);
    warnings->push_back(first_->message + "; the row is left out (rows that cannot be read: " +
                        std::to_string(count_) + ")");
    return {};
  }

 private:
  std::size_t count_ = 0;
  std::optional<Refusal> first_;
};

}  // namespace meseta
