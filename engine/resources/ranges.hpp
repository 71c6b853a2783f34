// Ranges is a set of numbers, stored as inclusive ranges.
//
// The ranges are sorted, and overlapping or adjacent ones are merged: [2-3, 4-5] is [2-5]. add() is
// the union, subtract() the difference, and contains() the subset test.
//
// The list of ranges is immutable and shared, so a copy only increments a reference count.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct Range {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;  // The last number in the range (inclusive). Never less than `begin`.

  friend constexpr auto operator<=>(const Range&, const Range&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("begin", self.begin);
    v("end", self.end);
  }
};

class Ranges {
 public:
  // The maximum number of ranges in a text or a message.
  static constexpr std::size_t kCountMax = 65'536;

  Ranges() = default;

  // Creates the union of `ranges`, which may overlap and be in any order. CHECKs that begin <= end
  // in each range. Use validated() for external input.
  explicit Ranges(std::vector<Range> ranges);

  // Creates Ranges from external input. Returns an error for more than kCountMax ranges, a range
  // that begins after its end, or ranges that overlap.
  [[nodiscard]] static Result<Ranges> validated(std::vector<Range> ranges);

  [[nodiscard]] bool empty() const { return !list_; }
  [[nodiscard]] const std::vector<Range>& list() const;
  // Returns how many numbers the set contains, but at most UINT64_MAX.
  [[nodiscard]] std::uint64_t count() const;

  void add(const Ranges& other);
  void subtract(const Ranges& other);
  [[nodiscard]] bool contains(const Ranges& other) const;
  [[nodiscard]] bool contains(std::uint64_t number) const;

  friend bool operator==(const Ranges& a, const Ranges& b) { return a.list_ == b.list_; }
  friend std::strong_ordering operator<=>(const Ranges& a, const Ranges& b) {
    return a.list() <=> b.list();
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("list", self.list_);
  }

 private:
  void assign(std::vector<Range> canonical);

  Ref<std::vector<Range>> list_;  // The ranges, sorted and merged. Null if the set is empty.
};

// Formats the ranges as text, such as `[1-2, 5-5]`, or `[]` for an empty set.
[[nodiscard]] std::string to_string(const Ranges& ranges);

// Parses ranges such as `[1-2, 5]`. The ranges may overlap and be in any order, a single number
// counts as a range, and whitespace is ignored. An error message begins with `column N: `, where
// the first column is 1.
[[nodiscard]] Result<Ranges> parse_ranges(std::string_view text);

}  // namespace meseta
