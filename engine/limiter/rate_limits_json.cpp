#include <algorithm>
#include <initializer_list>
#include <string>

#include "engine/base/try.hpp"
#include "engine/limiter/qps.hpp"
#include "engine/limiter/rate_limits.hpp"
#include "engine/resources/json_value.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

using Kind = JsonValue::Kind;

// Converts parsed JSON into RateLimits. It records only the first error, and the result is invalid
// after an error.
class RateLimitsReader {
 public:
  RateLimits read(const JsonValue& json);

  [[nodiscard]] const std::optional<Refusal>& problem() const { return problem_; }

 private:
  void refuse_at(const JsonValue& json, const std::string& field, const std::string& what) {
    if (problem_) return;
    problem_ =
        TextCursor::refuse_at(json.column, field.empty() ? what : field + ": " + what).error();
  }

  // Returns true if `json` is an object that has only `known` fields, and records an error
  // otherwise.
  bool expect_object(const JsonValue& json, const std::string& name,
                     std::initializer_list<std::string_view> known);
  RateLimit read_limit(const JsonValue& json, const std::string& name);
  std::optional<Duration> interval(const JsonValue& object, const std::string& prefix,
                                   std::string_view key);
  std::optional<std::uint32_t> count(const JsonValue& object, const std::string& prefix,
                                     std::string_view key);

  std::optional<Refusal> problem_;
};

bool RateLimitsReader::expect_object(const JsonValue& json, const std::string& name,
                                     std::initializer_list<std::string_view> known) {
  if (json.kind != Kind::Object) {
    refuse_at(json, name, "expected an object");
    return false;
  }
  for (const std::string& key : json.keys) {
    if (std::find(known.begin(), known.end(), key) != known.end()) continue;
    std::string names;
    for (const std::string_view other : known) {
      names += (names.empty() ? "" : ", ") + std::string(other);
    }
    refuse_at(*json.find(key), name,
              "unknown field " + quote_input(key) + "; expected one of " + names);
    return false;
  }
  return true;
}

std::optional<Duration> RateLimitsReader::interval(const JsonValue& object,
                                                   const std::string& prefix,
                                                   std::string_view key) {
  const JsonValue* json = object.find(key);
  if (json == nullptr) return std::nullopt;
  const std::string field = prefix + std::string(key);
  if (json->kind != Kind::Number) {
    refuse_at(*json, field, "expected a number of calls per second");
    return std::nullopt;
  }
  const Result<Duration> read = parse_qps(json->text);
  if (read) return *read;
  refuse_at(*json, field, read.error().message);
  return std::nullopt;
}

// Reads the field `key` as a whole number. Only numbers that do not fit into 32 bits are out of
// range here, because validate() checks the other bounds.
std::optional<std::uint32_t> RateLimitsReader::count(const JsonValue& object,
                                                     const std::string& prefix,
                                                     std::string_view key) {
  const JsonValue* json = object.find(key);
  if (json == nullptr) return std::nullopt;
  const auto read = json->kind == Kind::Number ? read_number(json->text) : std::nullopt;
  if (!read || *read > UINT32_MAX) {
    refuse_at(
        *json, prefix + std::string(key),
        read ? quote_input(json->text) + " is too large" : "expected a whole number, 0 or more");
    return std::nullopt;
  }
  return static_cast<std::uint32_t>(*read);
}

RateLimit RateLimitsReader::read_limit(const JsonValue& json, const std::string& name) {
  RateLimit limit;
  if (!expect_object(json, name, {"principal", "qps", "capacity"})) return limit;
  const JsonValue* principal = json.find("principal");
  if (principal == nullptr) {
    refuse_at(json, name, "field 'principal' is missing; expected a string");
  } else if (principal->kind != Kind::String) {
    refuse_at(*principal, name + ".principal", "expected a string");
  } else {
    limit.principal = Text(principal->text);
  }
  limit.interval = interval(json, name + ".", "qps");
  limit.capacity = count(json, name + ".", "capacity");
  return limit;
}

RateLimits RateLimitsReader::read(const JsonValue& json) {
  RateLimits read;
  if (!expect_object(json, "",
                     {"limits", "aggregate_default_qps", "aggregate_default_capacity",
                      "soft_limit_percent"})) {
    return read;
  }
  if (const JsonValue* limits = json.find("limits")) {
    if (limits->kind != Kind::Array) refuse_at(*limits, "limits", "expected an array");
    for (const JsonValue& item : limits->items) {
      if (problem_) return read;
      read.limits.push_back(read_limit(item, "limits[" + std::to_string(read.limits.size()) + "]"));
    }
  }
  read.aggregate_default_interval = interval(json, "", "aggregate_default_qps");
  read.aggregate_default_capacity = count(json, "", "aggregate_default_capacity");
  read.soft_limit_percent =
      count(json, "", "soft_limit_percent").value_or(kSoftLimitPercentDefault);
  return read;
}

}  // namespace

Result<RateLimits> parse_rate_limits_json(std::string_view text) {
  const Result<JsonValue> json = parse_json(text);
  TRY(json);
  RateLimitsReader reader;
  RateLimits limits = reader.read(*json);
  if (reader.problem()) return std::unexpected(*reader.problem());
  TRY(validate(limits));
  return limits;
}

}  // namespace meseta
