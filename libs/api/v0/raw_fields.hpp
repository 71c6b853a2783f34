// RawField is one field of a serialized protobuf message, read without a schema and without
// copying.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace meseta::api::v0 {

struct RawField {
  int number = 0;
  // The content of a string or of a nested message. Empty for other wire types.
  std::optional<std::string_view> bytes;
  std::optional<std::uint64_t> integer;
};

// Calls `visit` for each field of `message`. Stops and returns false at the first malformed field.
bool for_each_raw(std::string_view message, const std::function<void(const RawField&)>& visit);
void for_each_bytes(std::string_view message, int number,
                    const std::function<void(std::string_view)>& visit);
// Returns the last field with this number. If there is none, the result has neither `bytes` nor
// `integer`.
[[nodiscard]] RawField raw_field(std::string_view message, int number);
[[nodiscard]] inline std::string_view bytes_in(std::string_view message, int number) {
  return raw_field(message, number).bytes.value_or("");
}

void append_bytes(std::string& message, int number, std::string_view bytes);
void append_integer(std::string& message, int number, std::uint64_t integer);

}  // namespace meseta::api::v0
