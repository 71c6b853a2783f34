// RecordIO is a format for a stream of records. Each record is preceded by a line with its size in
// bytes, as in `5\nhello`.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta::api {

inline constexpr const char* kRecordIoType = "application/recordio";

[[nodiscard]] inline std::string size_line(std::size_t size) { return std::to_string(size) + "\n"; }
[[nodiscard]] inline std::string with_size_line(const std::string& record) {
  return size_line(record.size()) + record;
}

// Removes the first record from `text` and returns it. Returns std::nullopt if that record has not
// been received completely yet.
[[nodiscard]] Result<std::optional<std::string>> take_record(std::string& text,
                                                             std::size_t bytes_max);

}  // namespace meseta::api
