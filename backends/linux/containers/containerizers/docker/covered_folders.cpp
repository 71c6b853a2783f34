#include "backends/linux/containers/containerizers/docker/covered_folders.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

namespace {

// Returns true if the container has the environment variables of a service instance. For containers
// that earlier releases have started, these variables are the only sign that they belong to a
// service.
bool has_service_variables(const JsonValue& inspection) {
  const JsonValue* const config = inspection.find("Config");
  const JsonValue* const variables = config == nullptr ? nullptr : config->find("Env");
  const auto is_set = [&](const char* start) {
    return std::ranges::any_of(variables->items,
                               [&](const JsonValue& one) { return one.text.starts_with(start); });
  };
  return variables != nullptr &&
         std::ranges::all_of(std::array{"SERVICE_NAME=", "SERVICE_VERSION=", "SERVICE_HOST="},
                             is_set);
}

}  // namespace

std::string CoveredFolder::host_path() const { return as_folder(mount_source) + inner; }

std::string as_folder(const std::string& path) {
  return std::filesystem::path("/" + path + "/").lexically_normal();
}

std::vector<CoveredFolder> covered_folders(const JsonValue& inspection,
                                           const std::string& request) {
  const JsonValue* const mounts = inspection.find("Mounts");
  if (mounts == nullptr) return {};
  std::map<std::string, const JsonValue*> requested;
  std::map<std::string, const JsonValue*> anonymous;
  for (const JsonValue& mount : mounts->items) {
    const bool is_anonymous = value_at(mount, "Type") == "volume" &&
                              request.find(value_at(mount, "Name")) == std::string::npos;
    (is_anonymous ? anonymous : requested)[as_folder(value_at(mount, "Destination"))] = &mount;
  }
  std::vector<CoveredFolder> all;
  for (const auto& entry : anonymous) {
    const std::string& path = entry.first;
    const auto innermost = std::find_if(requested.rbegin(), requested.rend(), [&](const auto& one) {
      return path.starts_with(one.first);
    });
    if (innermost == requested.rend() || path == innermost->first) continue;
    const JsonValue& mount = *innermost->second;
    const std::string target = path.substr(0, path.size() - 1);
    all.push_back({.target = target,
                   .inner = target.substr(innermost->first.size()),
                   .volume = value_at(*entry.second, "Name"),
                   .volume_path = value_at(*entry.second, "Source"),
                   .mount_target = value_at(mount, "Destination"),
                   .mount_source = value_at(mount, "Source"),
                   .is_bind = value_at(mount, "Type") == "bind",
                   .read_only = value_at(mount, "RW") != "true"});
  }
  return all;
}

std::vector<CoveredFolder> covered_data(const JsonValue& inspection, const std::string& request) {
  if (!has_service_variables(inspection)) return {};
  std::vector<CoveredFolder> all = covered_folders(inspection, request);
  std::erase_if(all, [](const CoveredFolder& one) { return !one.is_bind || one.read_only; });
  return all;
}

}  // namespace meseta::docker
