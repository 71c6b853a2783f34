// Attributes is the list of an agent's properties, by which frameworks can choose agents.
//
//     rack:abc;level:10;cpus:[1-4];disks:{a, b}
//
// A value is a scalar, ranges or a set, as for resources, or else plain text. Tasks do not consume
// attributes. A name may occur more than once, and offer constraints then use the first occurrence.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "engine/base/text.hpp"
#include "engine/resources/quantity.hpp"
#include "engine/resources/ranges.hpp"
#include "engine/resources/string_set.hpp"

namespace meseta {

enum class AttributeKind : std::uint8_t { Scalar = 0, Ranges = 1, Set = 2, Text = 3 };

struct Attribute {
  meseta::Text name;
  AttributeKind kind = AttributeKind::Text;
  // The value is in one of these four fields: `scalar`, `ranges`, `set` or `text`. `kind` says in
  // which.
  Quantity scalar;
  Ranges ranges;
  StringSet set;
  meseta::Text text;

  friend bool operator==(const Attribute&, const Attribute&) = default;
  friend std::strong_ordering operator<=>(const Attribute&, const Attribute&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("kind", self.kind);
    v("scalar", self.scalar);
    v("ranges", self.ranges);
    v("set", self.set);
    v("text", self.text);
  }
};

struct Attributes {
  static constexpr std::size_t kCountMax = 1024;
  static constexpr std::size_t kSizeMax = 65'536;  // The maximum length of the text form, in bytes.

  // The attributes in the order of the input. Clients see them in this order.
  std::vector<Attribute> list;

  [[nodiscard]] bool empty() const { return list.empty(); }
  // Returns the first attribute with this name, or null if there is none.
  [[nodiscard]] const Attribute* find(std::string_view name) const;

  friend bool operator==(const Attributes&, const Attributes&) = default;
  friend std::strong_ordering operator<=>(const Attributes&, const Attributes&) = default;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("list", self.list);
  }
};

// Parses attributes such as `rack:abc;level:10`. An error message begins with `column N: `, where
// the first column is 1.
[[nodiscard]] Result<Attributes> parse_attributes(std::string_view text);

[[nodiscard]] std::string to_string(const Attribute& attribute);
[[nodiscard]] std::string to_string(const Attributes& attributes);

}  // namespace meseta
