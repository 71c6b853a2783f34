// TraceJson reads the JSON file of a trace record by record, so it needs memory for one record and
// not for the tree of the whole file. It finds where a record ends, and simdjson parses it.
//
// It keeps the first error, as `FILE:ROW:COLUMN: ...` with the place where the record begins. After
// an error no more records are visited, and values are empty. Numbers can be written as texts.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "model/traces/trace_number.hpp"

namespace meseta {

// A record, or a value in it. It is valid until the next record is parsed.
struct JsonPart {
  enum class Kind : std::uint8_t { Null, Scalar, Array, Object };

  Kind kind = Kind::Null;
  std::string_view key;
  std::string_view text;  // Of a scalar: a string without its escapes, or a number as written.
  std::vector<JsonPart> items;

  [[nodiscard]] bool given() const { return kind != Kind::Null; }
  // A member that is missing is null.
  [[nodiscard]] const JsonPart& operator[](std::string_view name) const;
};

class TraceJson {
 public:
  // `key` is empty for the items of an array. `text` is a part of the file.
  using Visit = std::function<void(const std::string& key, std::string_view text)>;

  // The bytes must outlive it.
  TraceJson(std::string_view bytes, std::string_view file);
  TraceJson(const TraceJson&) = delete;
  TraceJson& operator=(const TraceJson&) = delete;
  ~TraceJson();

  // Visits the objects of the file, which are in one array or follow each other.
  void each_record(const std::function<void(const JsonPart&)>& visit);
  // Visits what is in the array or object that `text` is, without parsing it. `opening` is `[` or
  // `{`, and `name` is for errors.
  void each_in(std::string_view text, char opening, std::string_view name, const Visit& visit);
  // Parses `text`, which must be an object. It becomes the current record.
  const JsonPart& record(std::string_view text);

  // A member of an object of the current record. A missing one is an error.
  std::string_view text(const JsonPart& object, std::string_view key);
  std::int64_t integer(const JsonPart& object, std::string_view key, std::int64_t min,
                       std::int64_t max);
  TraceNumber number(const JsonPart& object, std::string_view key, std::int64_t min,
                     std::int64_t max);
  // A member that is an array. A missing one is empty.
  const std::vector<JsonPart>& list(const JsonPart& object, std::string_view key);

  // `key is 'value'; expected ...`, or that it is missing.
  void refuse_member(const JsonPart& object, std::string_view key, const std::string& expected);
  void refuse_record(const std::string& message) { refuse_at(record_, message); }
  // `place` is a part of the file.
  void refuse_at(std::string_view place, const std::string& message);
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }

 private:
  struct Parser;

  // Removes the next value from `rest`.
  std::string_view take_value(std::string_view& rest);
  const JsonPart& parse(std::string_view text);

  std::string_view bytes_;
  std::string file_;
  std::string_view record_;
  std::unique_ptr<Parser> parser_;
  std::optional<Refusal> error_;
};

}  // namespace meseta
