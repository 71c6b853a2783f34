#include "engine/resources/attributes.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/entry_lines.hpp"
#include "engine/resources/value_text.hpp"

namespace meseta {

namespace {

bool is_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789.") == std::string_view::npos;
}

Result<Attribute> read_attribute_value(TextCursor& cursor, Attribute attribute) {
  cursor.skip_blanks();
  const std::size_t column = cursor.column();
  if (cursor.peek() == '[') {
    auto ranges = read_ranges(cursor);
    TRY(ranges);
    attribute.kind = AttributeKind::Ranges;
    attribute.ranges = *std::move(ranges);
    return attribute;
  }
  if (cursor.peek() == '{') {
    auto set = read_string_set(cursor);
    TRY(set);
    attribute.kind = AttributeKind::Set;
    attribute.set = *std::move(set);
    return attribute;
  }
  const std::string_view text = cursor.take_until(";");
  if (is_number(text)) {
    if (const auto quantity = parse_quantity(text)) {
      attribute.kind = AttributeKind::Scalar;
      attribute.scalar = *quantity;
      return attribute;
    }
  }
  if (text.empty()) {
    return TextCursor::refuse_at(column, "attribute " + quote_input(attribute.name.view()) +
                                             " has no value; expected NAME:VALUE, as in rack:abc");
  }
  attribute.kind = AttributeKind::Text;
  attribute.text = Text(text);
  return attribute;
}

Result<Attribute> read_attribute(TextCursor& cursor) {
  const std::size_t column = cursor.column();
  const std::string_view name = cursor.take_until(":;");
  if (name.empty()) {
    return TextCursor::refuse_at(column,
                                 "an attribute has no name; expected NAME:VALUE, as in rack:abc");
  }
  if (!cursor.take(':')) {
    return cursor.refuse_here("no ':' after " + quote_input(name) +
                              "; expected an attribute such as rack:abc");
  }
  Attribute attribute;
  attribute.name = Text(name);
  auto value = read_attribute_value(cursor, std::move(attribute));
  if (!value) return value;
  cursor.skip_blanks();
  if (!cursor.at_end() && cursor.peek() != ';') {
    return cursor.refuse_here("unexpected text after the value; expected ';' or the end");
  }
  return value;
}

}  // namespace

const Attribute* Attributes::find(std::string_view name) const {
  const auto found = std::find_if(list.begin(), list.end(), [&](const Attribute& attribute) {
    return attribute.name.view() == name;
  });
  return found == list.end() ? nullptr : &*found;
}

Result<Attributes> parse_attributes(std::string_view text) {
  if (text.size() > Attributes::kSizeMax) {
    return TextCursor::refuse_at(1, "the attribute list is too long (" +
                                        std::to_string(text.size()) + " bytes); at most " +
                                        std::to_string(Attributes::kSizeMax));
  }
  const std::string lines = lines_as_entries(text);
  TextCursor cursor(lines);
  Attributes attributes;
  do {
    cursor.skip_blanks();
    if (cursor.at_end() || cursor.peek() == ';') continue;
    if (attributes.list.size() == Attributes::kCountMax) {
      return cursor.refuse_here("too many attributes; at most " +
                                std::to_string(Attributes::kCountMax));
    }
    auto attribute = read_attribute(cursor);
    TRY(attribute);
    attributes.list.push_back(*std::move(attribute));
  } while (cursor.take(';'));
  return attributes;
}

std::string to_string(const Attribute& attribute) {
  std::string name = attribute.name.str() + ":";
  switch (attribute.kind) {
    case AttributeKind::Scalar:
      return name + to_string(attribute.scalar);
    case AttributeKind::Ranges:
      return name + to_string(attribute.ranges);
    case AttributeKind::Set:
      return name + to_string(attribute.set);
    case AttributeKind::Text:
      return name + attribute.text.str();
  }
  return name;
}

std::string to_string(const Attributes& attributes) {
  std::string text;
  for (const Attribute& attribute : attributes.list) {
    if (!text.empty()) text += ";";
    text += to_string(attribute);
  }
  return text;
}

}  // namespace meseta
