// TraceJson reads the JSON file of a trace one record at a time, so it needs memory only for one
// parsed record instead of the whole file's tree. It finds the end of each record itself, and
// simdjson parses the record.
//
// It remembers the first error, in the form `FILE:ROW:COLUMN: ...` with the position at which the
// record begins. After an error, no more records are visited, and the returned values are only
// placeholders. Numbers may be written as JSON strings.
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

// A parsed JSON record, or a value inside it. A JsonPart is valid only until the next record is
// parsed.
struct JsonPart {
  enum class Kind : std::uint8_t { Null, Scalar, Array, Object };

  Kind kind = Kind::Null;
  std::string_view key;
  // The text of a scalar: a string with its escapes resolved, or a number as it was written.
  std::string_view text;
  std::vector<JsonPart> items;

  [[nodiscard]] bool given() const { return kind != Kind::Null; }
  // Returns the member `name` of this object, or a part of the kind Null if there is no such
  // member.
  [[nodiscard]] const JsonPart& operator[](std::string_view name) const;
};

class TraceJson {
 public:
  // The callback of each_in(). `key` is the name of an object's member, and is empty for an item of
  // an array. `text` is the unparsed value, as a view into the file.
  using Visit = std::function<void(const std::string& key, std::string_view text)>;

  // `bytes` must outlive this object. `file` is the file's name in error messages.
  TraceJson(std::string_view bytes, std::string_view file);
  TraceJson(const TraceJson&) = delete;
  TraceJson& operator=(const TraceJson&) = delete;
  ~TraceJson();

  // Calls `visit` for each record of the file. The records are JSON objects that are either in one
  // array or simply follow each other.
  void each_record(const std::function<void(const JsonPart&)>& visit);
  // Calls `visit` for each item or member of the array or object in `text`, without parsing the
  // values. `opening` is `[` for an array and `{` for an object. Error messages call the array or
  // object `name`.
  void each_in(std::string_view text, char opening, std::string_view name, const Visit& visit);
  // Parses `text`, which must be a JSON object, and makes it the current record.
  const JsonPart& record(std::string_view text);

  // These functions return the member `key` of `object`, which must belong to the current record.
  // They record an error if the member is missing or invalid.
  std::string_view text(const JsonPart& object, std::string_view key);
  std::int64_t integer(const JsonPart& object, std::string_view key, std::int64_t min,
                       std::int64_t max);
  TraceNumber number(const JsonPart& object, std::string_view key, std::int64_t min,
                     std::int64_t max);
  // Returns the items of the array in the member `key`. A missing member counts as an empty array.
  const std::vector<JsonPart>& list(const JsonPart& object, std::string_view key);

  // Records an error about a member, of the form `key is 'value'; expected ...` or `key is missing;
  // expected ...`.
  void refuse_member(const JsonPart& object, std::string_view key, const std::string& expected);
  void refuse_record(const std::string& message) { refuse_at(record_, message); }
  // Records an error at the start of `place`, which must be a view into the file's bytes.
  void refuse_at(std::string_view place, const std::string& message);
  [[nodiscard]] const std::optional<Refusal>& error() const { return error_; }

 private:
  struct Parser;

  // Removes the next JSON value from the front of `rest` and returns its text.
  std::string_view take_value(std::string_view& rest);
  const JsonPart& parse(std::string_view text);

  std::string_view bytes_;
  std::string file_;
  std::string_view record_;
  std::unique_ptr<Parser> parser_;
  std::optional<Refusal> error_;
};

}  // namespace meseta
