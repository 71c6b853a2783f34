// JsonWriter writes JSON as text.
//
// The output is indented by two spaces per level, except that objects and arrays opened as `Flat`
// stay on one line. Integers are exact, and decimals are written from fixed-point numbers, so equal
// values always give equal output. Strings are escaped, and bytes that are not valid UTF-8 become
// U+FFFD.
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

  // Writes the key of an object member. Call this before each value in an object.
  JsonWriter& key(std::string_view name);

  void open_object(Shape shape = Shape::Tall) { open('{', '}', shape); }
  void open_array(Shape shape = Shape::Tall) { open('[', ']', shape); }
  // Closes the object or array that was opened last.
  void close();

  void text(std::string_view value);
  void number(std::uint64_t value);
  void fixed(std::int64_t value, unsigned decimals);  // Writes value / 10^decimals.
  void boolean(bool value);
  void null();
  void raw(std::string_view json);  // Writes a complete value that is already JSON text.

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
