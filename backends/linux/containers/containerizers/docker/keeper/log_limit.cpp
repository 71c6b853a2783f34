#include "backends/linux/containers/containerizers/docker/keeper/log_limit.hpp"

#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

Result<std::string> with_log_limit(const std::string& request, DockerEngine& engine) {
  using Kind = JsonValue::Kind;
  auto body = parse_json(request);
  TRY(body);
  JsonValue& log =
      member_of(member_of(*body, "HostConfig", Kind::Object), "LogConfig", Kind::Object);
  std::string driver = value_at(log, "Type");
  if (driver.empty()) {
    const auto info = engine.request("GET", "/info");
    TRY(info);
    driver = info->value("LoggingDriver");
  }
  JsonValue& options = member_of(log, "Config", Kind::Object);
  if (driver != "json-file" || options.find("max-size") != nullptr) return std::string(request);
  member_of(options, "max-size", Kind::String).text = "10m";
  if (options.find("max-file") == nullptr) member_of(options, "max-file", Kind::String).text = "2";
  member_of(log, "Type", Kind::String).text = driver;
  return compact(*body);
}

}  // namespace meseta::docker
