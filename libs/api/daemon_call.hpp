// DaemonCall is a call of the operator API that masters and agents have in common.
//
// These calls and their responses have the same names and numbers in both schemas.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/encoding.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::api {

struct DaemonCall {
  enum class Type : std::uint8_t {
    GetHealth = 1,
    GetFlags,
    GetVersion,
    GetMetrics,
    GetLoggingLevel,
    SetLoggingLevel,
    ListFiles,
    ReadFile,
  };
  Type type = Type::GetHealth;
  std::uint32_t level = 0;  // Of SetLoggingLevel, as is the duration.
  Duration duration;
  std::string path;          // Of ListFiles and ReadFile.
  std::int64_t offset = 0;   // Of ReadFile, in bytes.
  std::int64_t length = -1;  // Of ReadFile, in bytes. Negative: as many as possible.
};

// None if the body is not one of these calls. Errors name the field.
[[nodiscard]] std::optional<Result<DaemonCall>> read_daemon_call(std::string_view body,
                                                                 Encoding encoding);

struct FileEntry {
  std::string path;
  std::uint64_t size = 0;
  std::uint64_t links = 0;
  std::uint32_t mode = 0;
  std::string user;
  std::string group;
  std::int64_t modified_seconds = 0;
};

[[nodiscard]] std::string health_response(Encoding encoding);
[[nodiscard]] std::string version_response(Encoding encoding);
[[nodiscard]] std::string flags_response(const std::map<std::string, std::string>& flags,
                                         Encoding encoding);
// `snapshot`: a JSON object of numbers, as /metrics/snapshot answers.
[[nodiscard]] std::string metrics_response(std::string_view snapshot, Encoding encoding);
[[nodiscard]] std::string logging_level_response(std::uint32_t level, Encoding encoding);
[[nodiscard]] std::string list_files_response(const std::vector<FileEntry>& files,
                                              Encoding encoding);
// `size`: of the whole file.
[[nodiscard]] std::string read_file_response(std::int64_t size, const std::string& data,
                                             Encoding encoding);

}  // namespace meseta::api
