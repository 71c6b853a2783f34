// RawField is a field of a protobuf message, read without its schema and without a copy.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace meseta::api::v0 {

struct RawField {
  int number = 0;
  std::optional<std::string_view> bytes;  // Of a text or a message.
  std::optional<std::uint64_t> integer;
};

// False if the rest of the message is not protobuf.
bool for_each_raw(std::string_view message, const std::function<void(const RawField&)>& visit);
void for_each_bytes(std::string_view message, int number,
                    const std::function<void(std::string_view)>& visit);
// The last one with this number. It has no value if there is none.
[[nodiscard]] RawField raw_field(std::string_view message, int number);
[[nodiscard]] inline std::string_view bytes_in(std::string_view message, int number) {
  return raw_field(message, number).bytes.value_or("");
}

void append_bytes(std::string& message, int number, std::string_view bytes);
void append_integer(std::string& message, int number, std::uint64_t integer);

}  // namespace meseta::api::v0
