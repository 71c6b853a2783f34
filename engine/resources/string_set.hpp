// StringSet is a set of strings, the value of a resource such as `rack:{a, b}`.
//
// The set has no duplicates, and the order of the input does not matter. The list of items is
// immutable and shared, so a copy only increments a reference count.
#pragma once

#include <compare>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"
#include "engine/base/text.hpp"

namespace meseta {

class StringSet {
 public:
  static constexpr std::size_t kCountMax = 65'536;   // The maximum number of items.
  static constexpr std::size_t kItemSizeMax = 1024;  // The maximum length of an item, in bytes.

  StringSet() = default;

  // Creates a set from `items`, which may be in any order. CHECKs that validated() accepts the
  // items.
  explicit StringSet(std::vector<Text> items);

  // Creates a set from external input. Returns an error for more than kCountMax items, or for an
  // item that is empty, too long or repeated. It also rejects items with a byte that has a meaning
  // in the text form: whitespace, a control character or any of `,;{}`.
  [[nodiscard]] static Result<StringSet> validated(std::vector<Text> items);

  [[nodiscard]] bool empty() const { return !items_; }
  [[nodiscard]] std::size_t size() const { return items().size(); }
  // Returns the items, sorted by their bytes.
  [[nodiscard]] const std::vector<Text>& items() const;

  void add(const StringSet& other);
  void subtract(const StringSet& other);
  [[nodiscard]] bool contains(const StringSet& other) const;

  friend bool operator==(const StringSet& a, const StringSet& b) { return a.items_ == b.items_; }
  friend std::strong_ordering operator<=>(const StringSet& a, const StringSet& b) {
    return a.items() <=> b.items();
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("items", self.items_);
  }

 private:
  void assign(std::vector<Text> canonical);

  // The items, sorted and without duplicates. Null if the set is empty.
  Ref<std::vector<Text>> items_;
};

// Formats the set as text, such as `{a, b}`, or `{}` for an empty set.
[[nodiscard]] std::string to_string(const StringSet& set);

// Parses a set such as `{a, b}`, ignoring whitespace. An error message begins with `column N: `,
// where the first column is 1.
[[nodiscard]] Result<StringSet> parse_string_set(std::string_view text);

}  // namespace meseta
