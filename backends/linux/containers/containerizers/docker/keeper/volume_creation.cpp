#include "backends/linux/containers/containerizers/docker/keeper/volume_creation.hpp"

#include "backends/linux/containers/containerizers/docker/json_object.hpp"
#include "engine/base/try.hpp"

namespace meseta::docker {

namespace {

const JsonValue* member_of(const JsonValue* object, const char* name) {
  return object == nullptr ? nullptr : object->find(name);
}

void put_all(const JsonValue* texts, const char* field, JsonObject& to) {
  for (std::size_t i = 0; texts != nullptr && i < texts->keys.size(); ++i) {
    to.put(field, texts->keys[i], json_quoted(texts->items[i].text));
  }
}

}  // namespace

Result<void> create_volumes(const std::string& request, DockerEngine& engine) {
  if (request.find("\"DriverConfig\":") == std::string::npos) return {};
  const auto json = parse_json(request);
  if (!json) return refuse("cannot parse a request with volume options: " + json.error().message);
  const JsonValue* const mounts = member_of(json->find("HostConfig"), "Mounts");
  if (mounts == nullptr) return {};
  for (const JsonValue& mount : mounts->items) {
    const JsonValue* const options = mount.find("VolumeOptions");
    const JsonValue* const driver = member_of(options, "DriverConfig");
    const std::string name = value_at(mount, "Source");
    if (driver == nullptr || name.empty()) continue;
    JsonObject volume;
    volume.set_text("Name", name);
    volume.set_text("Driver", value_at(*driver, "Name"));
    put_all(driver->find("Options"), "DriverOpts", volume);
    put_all(member_of(options, "Labels"), "Labels", volume);
    const auto created = engine.request("POST", "/volumes/create", volume.text());
    TRY(created);
    if (!created->good()) return refuse("volume '" + name + "': " + created->message());
  }
  return {};
}

}  // namespace meseta::docker
