#include "backends/linux/containers/containerizers/docker/body.hpp"

#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"

namespace meseta {

void DockerBody::set_limit(const std::string& name, std::int64_t soft, std::int64_t hard) {
  JsonObject limit;
  limit.set_text("Name", name);
  limit.set_number("Soft", soft);
  limit.set_number("Hard", hard);
  limits[name] = limit.text();
}

void DockerBody::add_order(const std::string& name, const std::string& value) {
  orders.push_back(name + "=" + value);
}

void DockerBody::require_version(int minor, const std::string& parameter) {
  add_order(keeper_protocol::kVersion, std::to_string(minor) + " " + parameter);
}

std::string DockerBody::text() const {
  JsonObject all = top;
  JsonObject config = host;
  config.set_unless_empty("LogConfig", log);
  for (const auto& [name, limit] : limits) config.add("Ulimits", limit);
  all.set_unless_empty("Healthcheck", health);
  all.set("HostConfig", config.text());
  return all.text();
}

}  // namespace meseta
