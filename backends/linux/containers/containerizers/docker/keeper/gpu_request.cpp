#include "backends/linux/containers/containerizers/docker/keeper/gpu_request.hpp"

#include <sys/mount.h>

#include <algorithm>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <vector>

#include "backends/linux/containers/containerizers/docker/keeper/json_edits.hpp"
#include "backends/linux/containers/devices/device_plan.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"

namespace meseta::docker {

namespace {

struct EngineCdi {
  bool podman = false;
  std::vector<std::string> folders;

  [[nodiscard]] bool reads(const DevicePlan::Card& card) const {
    const auto card_folder = std::filesystem::path(card.file).parent_path();
    return std::any_of(folders.begin(), folders.end(), [&](const std::string& folder) {
      std::error_code error;
      return std::filesystem::equivalent(folder, card_folder, error);
    });
  }
};

Result<EngineCdi> cdi_of(DockerEngine& engine) {
  const auto answer = engine.request("GET", "/info");
  TRY(answer);
  if (!answer->good()) return refuse(answer->message());
  const auto info = parse_json(answer->body);
  TRY(info);
  EngineCdi cdi{.podman = info->find("BuildahVersion") != nullptr};
  if (const JsonValue* const folders = info->find("CDISpecDirs")) {
    for (const JsonValue& folder : folders->items) cdi.folders.push_back(folder.text);
  }
  // Podman does not report its CDI folders, so the default folders are assumed. Versions before 5.4
  // ignore requests for CDI devices.
  if (cdi.podman && cdi.folders.empty() &&
      strverscmp(value_at(*info, "ServerVersion").c_str(), "5.4") >= 0) {
    cdi.folders = {"/etc/cdi", "/var/run/cdi"};
  }
  return cdi;
}

void add_to_host(const char* list, const std::string& json, JsonValue& request) {
  JsonValue& host = member_of(request, "HostConfig", JsonValue::Kind::Object);
  // `json` is stored with the kind Number, because compact() writes the text of a number unchanged.
  member_of(host, list, JsonValue::Kind::Array)
      .items.push_back({.kind = JsonValue::Kind::Number, .text = json});
}

void force_variable(const std::string& variable, JsonValue& request) {
  auto& all = member_of(request, "Env", JsonValue::Kind::Array).items;
  const std::string start = variable.substr(0, variable.find('=') + 1);
  std::erase_if(all, [&](const JsonValue& other) { return (other.text + "=").starts_with(start); });
  all.push_back(json_string(variable));
}

void add_device_edits(const DeviceEdits& edits, JsonValue& request) {
  for (const DeviceNode& node : edits.nodes) {
    if (node.access.empty()) continue;
    add_to_host("Devices",
                json_object({{"PathOnHost", json_quoted(node.source)},
                             {"PathInContainer", json_quoted(node.target)},
                             {"CgroupPermissions", json_quoted(node.access)}}),
                request);
  }
  for (const DeviceEdits::Mount& mount : edits.mounts) {
    const bool read_only = (mount.attributes & MOUNT_ATTR_RDONLY) != 0;
    add_to_host("Mounts",
                json_object({{"Type", json_quoted("bind")},
                             {"Source", json_quoted(mount.source)},
                             {"Target", json_quoted(mount.target)},
                             {"ReadOnly", read_only ? "true" : "false"}}),
                request);
  }
  for (const std::string& variable : edits.variables) force_variable(variable, request);
}

void add_nvidia_request(const DevicePlan& devices, JsonValue& request) {
  std::vector<std::string> ids;
  std::string list;
  for (const DevicePlan::Card& card : devices.cards) {
    std::string id = card.name.substr(card.name.find('=') + 1);
    if (id.starts_with("gpu") || id.starts_with("mig")) id.erase(0, 3);
    list.append(list.empty() ? "" : ",").append(id);
    ids.push_back(id);
  }
  force_variable("NVIDIA_VISIBLE_DEVICES=" + list, request);
  add_to_host("DeviceRequests",
              json_object({{"Driver", json_quoted("nvidia")},
                           {"DeviceIDs", json_array(ids, json_quoted)},
                           {"Capabilities", R"([["gpu"]])"}}),
              request);
}

Result<void> add_cards(const DevicePlan& devices, DockerEngine& engine, JsonValue& request) {
  const auto cdi = cdi_of(engine);
  TRY(cdi);
  const DeviceEdits& edits = devices.edits;
  const auto& cards = devices.cards;
  if (std::all_of(cards.begin(), cards.end(), [&](const auto& card) { return cdi->reads(card); })) {
    const auto name = [](const DevicePlan::Card& card) { return json_quoted(card.name); };
    add_to_host(
        "DeviceRequests",
        json_object({{"Driver", json_quoted("cdi")}, {"DeviceIDs", json_array(cards, name)}}),
        request);
  } else if (edits.engine_only_edits.empty() && edits.hooks.empty()) {
    add_device_edits(edits, request);
  } else if (edits.engine_only_edits.empty() && !cdi->podman &&
             cards.front().name.starts_with("nvidia.com/")) {
    add_nvidia_request(devices, request);
  } else {
    return refuse("gpus: " +
                  (edits.engine_only_edits.empty() ? "hook " + edits.hooks.front().program
                                                   : edits.engine_only_edits.front()) +
                  " cannot be applied; it requires a Docker engine that supports CDI and reads " +
                  cards.front().file);
  }
  for (const std::uint32_t group : edits.groups) {
    add_to_host("GroupAdd", json_quoted(std::to_string(group)), request);
  }
  return {};
}

}  // namespace

Result<std::string> with_gpus(const std::string& request, const ContainerPlan& plan,
                              DockerEngine& engine) {
  if (plan.devices.empty()) return request;
  const auto devices = parse_device_plan(plan.devices);
  if (!devices) return refuse("gpus: the container's device plan is damaged");
  auto all = parse_json(request);
  if (!all) return refuse("the container's configuration: " + all.error().message);
  // The container runtimes of GPU vendors give a container the cards that these variables name, and
  // many images set them to `all`. So they are overridden.
  force_variable("NVIDIA_VISIBLE_DEVICES=void", *all);
  force_variable("AMD_VISIBLE_DEVICES=void", *all);
  std::erase_if(member_of(*all, "Env", JsonValue::Kind::Array).items,
                [](const JsonValue& each) { return each.text.starts_with("DOCKER_RESOURCE_"); });
  if (!devices->cards.empty()) TRY(add_cards(*devices, engine, *all));
  return compact(*all);
}

}  // namespace meseta::docker
