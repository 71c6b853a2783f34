// JsonWriter writes JSON as text.
//
// It indents by two spaces for each level, except in objects and arrays that are opened `Flat`.
// Integers are exact and decimals come from fixed point numbers, so equal values give equal bytes.
// Texts are escaped. Bytes that are not UTF-8 become U+FFFD.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

class JsonWriter {
 public:
  explicit JsonWriter(std::string& text) : text_(text) {}

  enum class Shape : std::uint8_t { Tall, Flat };

  // Must come before each value of an object.
  JsonWriter& key(std::string_view name);

  void open_object(Shape shape = Shape::Tall) { open('{', '}', shape); }
  void open_array(Shape shape = Shape::Tall) { open('[', ']', shape); }
  // Closes the object or array that was opened last.
  void close();

  void text(std::string_view value);
  void number(std::uint64_t value);
  void fixed(std::int64_t value, unsigned decimals);  // value / 10^decimals
  void boolean(bool value);
  void null();
  void raw(std::string_view json);  // A complete value that is JSON already.

 private:
  struct Level {
    char closing;
    bool flat;
    bool empty = true;
  };

  void open(char opening, char closing, Shape shape);
  void next();
  void quote(std::string_view value);

  std::string& text_;
  std::vector<Level> levels_;
  bool after_key_ = false;
};

}  // namespace meseta
