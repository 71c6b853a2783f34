// DaemonCall is a call of the operator API that masters and agents have in common.
//
// These calls and their responses have the same names and numbers in the protobuf schemas of the
// master and of the agent.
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
  std::uint32_t level = 0;  // For SetLoggingLevel: the new level, which applies for `duration`.
  Duration duration;
  std::string path;         // For ListFiles and ReadFile: the path of the folder or file.
  std::int64_t offset = 0;  // For ReadFile: the byte offset at which to start reading.
  // For ReadFile: the number of bytes to read. If negative, as many bytes as possible are read.
  std::int64_t length = -1;
};

// Parses a DaemonCall. Returns std::nullopt if `body` is a different kind of call. An error message
// names the invalid field.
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
// Returns the response to GET_METRICS. `snapshot` is a JSON object of numbers, in the format of
// /metrics/snapshot.
[[nodiscard]] std::string metrics_response(std::string_view snapshot, Encoding encoding);
[[nodiscard]] std::string logging_level_response(std::uint32_t level, Encoding encoding);
[[nodiscard]] std::string list_files_response(const std::vector<FileEntry>& files,
                                              Encoding encoding);
// Returns the response to READ_FILE. `size` is the size of the whole file, not of `data`.
[[nodiscard]] std::string read_file_response(std::int64_t size, const std::string& data,
                                             Encoding encoding);

}  // namespace meseta::api
