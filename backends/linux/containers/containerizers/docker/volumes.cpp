#include "backends/linux/containers/containerizers/docker/volumes.hpp"

#include <algorithm>
#include <charconv>
#include <map>

#include "api/container_labels.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/parameter_values.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta::docker {

namespace {

using Volume = api::Container::Volume;

// Returns the host path for `path` in the sandbox, and tells meseta-docker to create that folder.
// If the Docker engine created a missing folder, it would belong to root.
std::string in_sandbox(const std::string& path, DockerBody& body) {
  body.add_order(keeper_protocol::kFolder, "./" + path);
  return body.sandbox + "/" + path;
}

// Returns an error if `path` contains `..` or a colon. Colons separate the parts of an entry in
// Docker's `Binds`.
Result<void> check_path(const std::string& path) {
  const auto parts = path + "/";
  if (path.find(':') != std::string::npos)
    return refuse("volumes: '" + path + "' contains a colon");
  if (("/" + parts).find("/../") != std::string::npos) {
    return refuse("volumes: '" + path + "': expected a path without '..'");
  }
  return {};
}

// Adds a bind mount to `Mounts`, which unlike `Binds` allows colons in paths. The path of a sandbox
// contains the task's id, so it can have colons.
void add_mount(const std::string& source, const std::string& target, bool read_only,
               JsonObject& host) {
  JsonObject mount;
  mount.set_text("Type", "bind");
  mount.set_text("Source", source);
  mount.set_text("Target", target);
  if (read_only) mount.set("ReadOnly", "true");
  host.add("Mounts", mount.text());
}

// Adds a tmpfs as a placeholder for a volume with a subpath. The Docker engine would follow
// symbolic links in the subpath, so meseta-docker opens the subpath itself and replaces this mount.
void add_placeholder(const std::string& target, JsonObject& host) {
  JsonObject mount;
  mount.set_text("Type", "tmpfs");
  mount.set_text("Target", target);
  host.add("Mounts", mount.text());
}

// Adds a named volume to `Mounts`, because an entry in `Binds` cannot have driver options.
void add_volume_with_options(const Volume& volume, const std::string& target, JsonObject& host) {
  JsonObject driver;
  driver.set_text("Name", volume.driver.empty() ? "local" : volume.driver);
  for (const auto& [key, value] : volume.driver_options)
    driver.put("Options", key, json_quoted(value));
  JsonObject mount;
  mount.set_text("Type", "volume");
  mount.set_text("Source", volume.path);
  mount.set_text("Target", target);
  if (volume.read_only) mount.set("ReadOnly", "true");
  mount.put("VolumeOptions", "DriverConfig", driver.text());
  host.add("Mounts", mount.text());
}

Result<void> add_volume(const Volume& volume, const ContainerConfig& container,
                        const std::string& inside, DockerBody& body) {
  std::string source = volume.path;
  std::string target = volume.target;
  if (volume.from != Volume::From::Provided) TRY(check_path(source));
  TRY(check_path(target));
  if (target.empty()) return refuse("volumes: expected a container_path");
  const bool relative = !target.starts_with('/');
  if (relative) target = inside + "/" + target;
  if (!volume.driver_options.empty()) {
    add_volume_with_options(volume, target, body.host);
    return {};
  }
  switch (volume.from) {
    case Volume::From::Host:
    case Volume::From::Docker:
    case Volume::From::Provided:
      break;
    case Volume::From::Sandbox:
      if (relative) return refuse("volumes: host_path and container_path cannot both be relative");
      source = in_sandbox(source, body);
      break;
    case Volume::From::Parent:
      source =
          container.parent.empty() ? in_sandbox(source, body) : container.parent + "/" + source;
      if (!container.parent.empty()) body.add_order(keeper_protocol::kSharedFolder, volume.path);
      break;
    case Volume::From::Other:
    case Volume::From::Secret:
    case Volume::From::Image:
      return refuse("volumes: expected a host_path, a sandbox_path or a docker_volume");
  }
  // A secret is added to `Mounts` instead of `Binds`. If the Docker engine cannot see the source of
  // an entry in `Binds`, it silently creates an empty folder.
  if (volume.secret.kind == api::Secret::Kind::None && source.find(':') == std::string::npos) {
    constexpr const char* kPropagations[]{"", ",rslave", ",rshared"};
    body.host.add_text("Binds", source + ":" + target + (volume.read_only ? ":ro" : ":rw") +
                                    kPropagations[static_cast<int>(volume.propagation)]);
  } else {
    add_mount(source, target, volume.read_only, body.host);
  }
  return {};
}

// MountOptions collects the options of a `mount` parameter whose names begin with the mount's type,
// such as `tmpfs-size`.
struct MountOptions {
  JsonObject own;
  JsonObject driver;

  Result<void> set_recursion(const std::string& value, DockerBody& body) {
    if (value == "disabled") {
      own.set("NonRecursive", "true");
    } else if (value == "writable" || value == "readonly") {
      own.set(value == "writable" ? "ReadOnlyNonRecursive" : "ReadOnlyForceRecursive", "true");
      body.require_version(44, "mount");
    } else if (value != "enabled") {
      return refuse("expected enabled, disabled, writable or readonly");
    }
    return {};
  }

  Result<void> set(const std::string& key, const std::string& value, DockerBody& body) {
    if (key == "bind-nonrecursive") return set_bool("NonRecursive", value, own);
    if (key == "bind-recursive") return set_recursion(value, body);
    if (key == "volume-nocopy") return set_bool("NoCopy", value, own);
    const auto [name, text] = cut_at(value, '=');
    if (key == "bind-propagation") {
      own.set_text("Propagation", in_lower_case(value));
    } else if (key == "volume-label") {
      own.put("Labels", name, json_quoted(text));
    } else if (key == "volume-driver") {
      driver.set_text("Name", value);
    } else if (key == "volume-opt") {
      driver.put("Options", name, json_quoted(text));
    } else if (key == "volume-subpath" || key == "image-subpath") {
      own.set_text("Subpath", value);
      body.require_version(45, "mount");
    } else if (key == "tmpfs-size") {
      const auto bytes = read_bytes(value);
      TRY(bytes);
      own.set_number("SizeBytes", *bytes);
    } else if (key == "tmpfs-mode") {
      std::uint16_t mode = 0;
      const char* const end = value.data() + value.size();
      const auto [rest, error] = std::from_chars(value.data(), end, mode, 8);
      if (error != std::errc() || rest != end) return refuse("expected a mode such as 1770");
      own.set_number("Mode", mode);
    } else {
      return refuse("unknown option");
    }
    return {};
  }
};

}  // namespace

Result<void> set_volumes(const ContainerConfig& container, const std::string& inside,
                         DockerBody& body) {
  add_mount(container.sandbox, inside, false, body.host);
  const bool has_lasting_mounts = std::ranges::any_of(container.labels, [](const auto& label) {
    return label.first == api::kPersistentMountsLabel && label.second == "true";
  });
  std::string driver;
  for (const Volume& volume : container.spec.volumes) {
    const auto place =
        std::ranges::find(container.volume_mounts, volume.target, &PlannedVolume::target);
    if (place != container.volume_mounts.end() && !place->subpath.empty()) {
      add_placeholder(volume.target, body.host);
      body.add_order(keeper_protocol::kPersistentMount, volume.target);
      continue;
    }
    TRY(add_volume(volume, container, inside, body));
    if (has_lasting_mounts && volume.secret.kind == api::Secret::Kind::None &&
        (volume.from == Volume::From::Host || volume.from == Volume::From::Provided))
      body.add_order(keeper_protocol::kPersistentMount, volume.target);
    if (volume.driver.empty() || !volume.driver_options.empty()) continue;
    if (!driver.empty() && driver != volume.driver) {
      return refuse("volumes: drivers '" + driver + "' and '" + volume.driver +
                    "': all volumes must use the same driver");
    }
    driver = volume.driver;
    body.host.set_text("VolumeDriver", driver);
  }
  return {};
}

Result<void> apply_volume(const std::string& value, DockerBody& body) {
  const auto [source, rest] = cut_at(value, ':');
  const auto [target, mode] = cut_at(rest, ':');
  if (source == value) {
    body.top.put("Volumes", value, "{}");
  } else if (source.starts_with('.')) {
    TRY(check_path(source));
    if (!mode.empty() && mode != "ro" && mode != "rw") {
      return refuse("expected ro or rw for a path in the sandbox");
    }
    add_mount(in_sandbox(source, body), target, mode == "ro", body.host);
  } else {
    body.host.add_text("Binds", value);
  }
  return {};
}

Result<void> apply_mount(const std::string& value, DockerBody& body) {
  const std::map<std::string, std::string> types{{"bind", "BindOptions"},
                                                 {"image", "ImageOptions"},
                                                 {"tmpfs", "TmpfsOptions"},
                                                 {"volume", "VolumeOptions"}};
  const auto fields = read_fields(value);
  TRY(fields);
  std::string type = "volume";
  for (const auto& [key, text] : *fields) {
    if (key == "type") type = in_lower_case(text);
  }
  if (!types.contains(type)) return refuse("type: expected bind, volume, tmpfs or image");
  if (type == "image") body.require_version(48, "mount");
  JsonObject mount;
  mount.set_text("Type", type);
  MountOptions options;
  for (const auto& [key, text] : *fields) {
    Result<void> set;
    if (key == "source" || key == "src") {
      const bool relative = type == "bind" && text.starts_with('.');
      if (relative) TRY(check_path(text));
      mount.set_text("Source", relative ? in_sandbox(text, body) : text);
    } else if (key == "target" || key == "dst" || key == "destination") {
      mount.set_text("Target", text);
    } else if (key == "readonly" || key == "ro") {
      set = set_bool("ReadOnly", text, mount);
    } else if (key == "consistency") {
      mount.set_text("Consistency", in_lower_case(text));
    } else if (key.starts_with(type + "-")) {
      set = options.set(key, text, body);
    } else if (key != "type") {
      set = refuse("not a valid option for mounts of type " + type);
    }
    if (!set) return refuse("'" + key + "': " + set.error().message);
  }
  if (!mount.has("Target")) return refuse("expected a target");
  options.own.set_unless_empty("DriverConfig", options.driver);
  mount.set_unless_empty(types.at(type), options.own);
  body.host.add("Mounts", mount.text());
  return {};
}

}  // namespace meseta::docker
