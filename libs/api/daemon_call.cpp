#include "api/daemon_call.hpp"

#include <algorithm>

#include "api/codec/message.hpp"
#include "api/json/json.hpp"
#include "api/version.hpp"
#include "mesos/v1/master/master.pb.h"

namespace meseta::api {

namespace {

using CommonCall = mesos::v1::master::Call;
using CommonResponse = mesos::v1::master::Response;

std::int64_t byte_count(std::uint64_t bytes) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(bytes, INT64_MAX));
}

Result<DaemonCall> daemon_call(const CommonCall& from) {
  DaemonCall call{.type = static_cast<DaemonCall::Type>(from.type())};
  if (from.type() == CommonCall::SET_LOGGING_LEVEL) {
    if (!from.has_set_logging_level()) return refuse("set_logging_level: missing");
    call.level = from.set_logging_level().level();
    call.duration = Duration{from.set_logging_level().duration().nanoseconds()};
  } else if (from.type() == CommonCall::LIST_FILES) {
    if (!from.has_list_files()) return refuse("list_files: missing");
    call.path = from.list_files().path();
  } else if (from.type() == CommonCall::READ_FILE) {
    if (!from.has_read_file()) return refuse("read_file: missing");
    call.path = from.read_file().path();
    call.offset = byte_count(from.read_file().offset());
    if (from.read_file().has_length()) call.length = byte_count(from.read_file().length());
  }
  return call;
}

CommonResponse common_response(CommonResponse::Type type) {
  CommonResponse response;
  response.set_type(type);
  return response;
}

}  // namespace

std::optional<Result<DaemonCall>> read_daemon_call(std::string_view body, Encoding encoding) {
  CommonCall call;
  const Result<void> parsed = parse(body, encoding, call);
  if (call.type() < CommonCall::GET_HEALTH || call.type() > CommonCall::READ_FILE) {
    return std::nullopt;
  }
  return parsed.and_then([&] { return daemon_call(call); });
}

std::string health_response(Encoding encoding) {
  CommonResponse response = common_response(CommonResponse::GET_HEALTH);
  response.mutable_get_health()->set_healthy(true);
  return serialize_strict(response, encoding);
}

std::string version_response(Encoding encoding) {
  CommonResponse response = common_response(CommonResponse::GET_VERSION);
  response.mutable_get_version()->mutable_version_info()->set_version(kMesosVersion);
  return serialize_strict(response, encoding);
}

std::string flags_response(const std::map<std::string, std::string>& flags, Encoding encoding) {
  CommonResponse response = common_response(CommonResponse::GET_FLAGS);
  auto& all = *response.mutable_get_flags();
  for (const auto& [name, value] : flags) {
    mesos::v1::Flag& flag = *all.add_flags();
    flag.set_name(name);
    flag.set_value(value);
  }
  return serialize_strict(response, encoding);
}

std::string metrics_response(std::string_view snapshot, Encoding encoding) {
  CommonResponse response = common_response(CommonResponse::GET_METRICS);
  auto& all = *response.mutable_get_metrics();
  for (const auto& [name, value] : numbers_in(snapshot)) {
    mesos::v1::Metric& metric = *all.add_metrics();
    metric.set_name(name);
    metric.set_value(value);
  }
  return serialize_strict(response, encoding);
}

std::string logging_level_response(std::uint32_t level, Encoding encoding) {
  CommonResponse response = common_response(CommonResponse::GET_LOGGING_LEVEL);
  response.mutable_get_logging_level()->set_level(level);
  return serialize_strict(response, encoding);
}

std::string list_files_response(const std::vector<FileEntry>& files, Encoding encoding) {
  // A task can give its files any modification time, so clamp the time to what fits into 64 bits of
  // nanoseconds.
  constexpr std::int64_t kSecondsMax = INT64_MAX / seconds(1).ns;
  CommonResponse response = common_response(CommonResponse::LIST_FILES);
  auto& all = *response.mutable_list_files();
  for (const FileEntry& file : files) {
    mesos::v1::FileInfo& to = *all.add_file_infos();
    to.set_path(file.path);
    to.set_nlink(static_cast<std::int32_t>(file.links));
    to.set_size(file.size);
    to.mutable_mtime()->set_nanoseconds(
        seconds(std::clamp(file.modified_seconds, -kSecondsMax, kSecondsMax)).ns);
    to.set_mode(file.mode);
    to.set_uid(file.user);
    to.set_gid(file.group);
  }
  return serialize_strict(response, encoding);
}

std::string read_file_response(std::int64_t size, const std::string& data, Encoding encoding) {
  CommonResponse response = common_response(CommonResponse::READ_FILE);
  response.mutable_read_file()->set_size(static_cast<std::uint64_t>(size));
  response.mutable_read_file()->set_data(data);
  return serialize_strict(response, encoding);
}

}  // namespace meseta::api
