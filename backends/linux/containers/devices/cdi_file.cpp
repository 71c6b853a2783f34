#include "backends/linux/containers/devices/cdi_file.hpp"

#include <sys/mount.h>

#include <algorithm>
#include <charconv>
#include <initializer_list>
#include <map>
#include <string_view>

namespace meseta {

namespace {

constexpr std::uint32_t kMajorMax = (1U << 12U) - 1;
constexpr std::uint32_t kMinorMax = (1U << 20U) - 1;
constexpr std::uint32_t kHookSecondsMax = 86'400;
constexpr std::size_t kCdiItemsMax = 4'096;

// CdiMap reads and validates one YAML map of a CDI file. It records errors in Findings, and then
// continues with harmless values.
class CdiMap {
 public:
  CdiMap(const YamlNode& node, std::initializer_list<std::string_view> keys, Findings& findings)
      : node_(node), findings_(findings) {
    if (node.kind != YamlNode::Kind::Map && node.kind != YamlNode::Kind::Null) {
      findings.refuse(node.place, "this is " + describe(node) + "; expected a map");
    }
    for (const YamlEntry& entry : node.entries) {
      if (std::find(keys.begin(), keys.end(), entry.key) != keys.end()) continue;
      std::string message = "unknown field '" + entry.key + "'; expected one of";
      for (const std::string_view key : keys) message.append(" ").append(key);
      findings.refuse(entry.place, message);
    }
  }

  [[nodiscard]] const YamlNode& at(const char* key) const {
    static const YamlNode kAbsent;
    const YamlNode* const value = node_.find(key);
    return value == nullptr ? kAbsent : *value;
  }
  [[nodiscard]] bool has(const char* key) const { return at(key).kind != YamlNode::Kind::Null; }
  // Returns `what` with the position of the field `key` as a prefix: `FILE:LINE:COLUMN: what`.
  [[nodiscard]] std::string with_position(const char* key, const std::string& what) const {
    return findings_.sources().describe(at(key).place) + ": " + what;
  }
  void expect(bool holds, const char* key, const YamlNode& value, const std::string& what) const {
    if (holds) return;
    findings_.refuse(has(key) ? value.place : node_.place,
                     std::string(key) + " is " + describe(value) + "; expected " + what);
  }
  void expect(bool holds, const char* key, const std::string& what) const {
    expect(holds, key, at(key), what);
  }

  [[nodiscard]] std::string text(const char* key) const { return text_in(key, at(key)); }
  [[nodiscard]] std::string path(const char* key) const {
    expect(text(key).starts_with('/'), key, "an absolute path");
    return text(key);
  }
  [[nodiscard]] const std::vector<YamlNode>& list(const char* key) const {
    expect(!has(key) || at(key).kind == YamlNode::Kind::List, key, "a list");
    expect(at(key).items.size() <= kCdiItemsMax, key, "at most 4096 items");
    return at(key).items;
  }
  [[nodiscard]] std::vector<std::string> texts(const char* key) const {
    std::vector<std::string> all;
    for (const YamlNode& item : list(key)) all.push_back(text_in(key, item));
    return all;
  }
  [[nodiscard]] std::vector<std::string> variables() const {
    for (const YamlNode& item : list("env")) {
      const std::size_t sign = item.text.find('=');
      expect(sign != 0 && sign != std::string::npos, "env", item, "NAME=value");
    }
    return texts("env");
  }
  // Reads the number in the field `key` into `to`. If the field is absent, `to` is unchanged.
  void number(const char* key, std::uint32_t& to, std::uint32_t most = ~0U) const {
    if (has(key)) to = number_in(key, at(key), most);
  }
  // Parses `value` as a number of at most `most`. Octal numbers such as `0660` and `0o660` are
  // accepted, because file modes are often written that way.
  [[nodiscard]] std::uint32_t number_in(const char* key, const YamlNode& value,
                                        std::uint32_t most) const {
    const std::string& text = value.text;
    const char* const end = text.data() + text.size();
    std::uint32_t number = 0;
    const auto read = std::from_chars(text.data() + (text.starts_with("0o") ? 2 : 0), end, number,
                                      text.starts_with('0') ? 8 : 10);
    expect(read.ec == std::errc() && read.ptr == end && number <= most, key, value,
           "a whole number of at most " + std::to_string(most));
    return number;
  }

 private:
  [[nodiscard]] std::string text_in(const char* key, const YamlNode& value) const {
    const bool plain = value.kind == YamlNode::Kind::Scalar || value.kind == YamlNode::Kind::Null;
    expect(plain && value.text.find('\0') == std::string::npos, key, value, "a text");
    return value.text;
  }

  const YamlNode& node_;
  Findings& findings_;
};

void read_cdi_node(const YamlNode& item, Findings& findings, DeviceEdits& edits) {
  const CdiMap map(
      item, {"path", "hostPath", "type", "major", "minor", "fileMode", "permissions", "uid", "gid"},
      findings);
  const std::string type = map.text("type");
  if (type == "p")
    return edits.engine_only_edits.push_back(map.with_position("type", "a device node of type p"));
  map.expect(type.empty() || type == "b" || type == "c" || type == "u", "type", "b, c, u or p");
  DeviceNode node{.number = {.block = type == "b"}, .target = map.path("path")};
  node.source = map.text("hostPath").empty() ? node.target : map.path("hostPath");
  map.number("major", node.number.major, kMajorMax);
  map.number("minor", node.number.minor, kMinorMax);
  map.number("fileMode", node.mode);
  // Keep only the permission bits, because some tools also write the file type.
  node.mode &= 0777U;
  map.number("uid", node.uid);
  map.number("gid", node.gid);
  if (const std::string access = map.text("permissions"); !access.empty()) {
    node.access = access == "none" ? "" : access;
  }
  map.expect(node.access.find_first_not_of("rwm") == std::string::npos, "permissions",
             "one or more of the letters rwm, or none");
  edits.nodes.push_back(std::move(node));
}

void read_cdi_mount(const YamlNode& item, Findings& findings, DeviceEdits& edits) {
  static const std::map<std::string, std::uint32_t> kOptions{{"ro", MOUNT_ATTR_RDONLY},
                                                             {"nosuid", MOUNT_ATTR_NOSUID},
                                                             {"nodev", MOUNT_ATTR_NODEV},
                                                             {"noexec", MOUNT_ATTR_NOEXEC},
                                                             {"rw", 0},
                                                             {"bind", 0},
                                                             {"rbind", 0},
                                                             {"private", 0},
                                                             {"rprivate", 0}};
  const CdiMap map(item, {"hostPath", "containerPath", "type", "options"}, findings);
  if (const std::string type = map.text("type");
      !type.empty() && type != "bind" && type != "none") {
    return edits.engine_only_edits.push_back(map.with_position("type", "a mount of type " + type));
  }
  DeviceEdits::Mount mount{.source = map.path("hostPath"), .target = map.path("containerPath")};
  for (const std::string& option : map.texts("options")) {
    if (const auto known = kOptions.find(option); known != kOptions.end()) {
      mount.attributes |= known->second;
    } else {
      edits.engine_only_edits.push_back(map.with_position("options", "the mount option " + option));
    }
  }
  edits.mounts.push_back(std::move(mount));
}

void read_cdi_hook(const YamlNode& item, Findings& findings, DeviceEdits& edits) {
  const CdiMap map(item, {"hookName", "path", "args", "env", "timeout"}, findings);
  const std::string stage = map.text("hookName");
  map.expect(!stage.empty(), "hookName", "a name such as createContainer");
  DeviceEdits::Hook hook{map.path("path"), map.texts("args"), map.variables()};
  if (hook.arguments.empty()) hook.arguments.push_back(hook.program);
  map.number("timeout", hook.timeout_seconds, kHookSecondsMax);
  map.expect(hook.timeout_seconds > 0, "timeout", "at least 1 second");
  if (stage == "createContainer") return edits.hooks.push_back(std::move(hook));
  edits.engine_only_edits.push_back(map.with_position("hookName", "a " + stage + " hook"));
}

DeviceEdits read_cdi_edits(const YamlNode& node, Findings& findings) {
  const CdiMap map(node,
                   {"env", "deviceNodes", "mounts", "hooks", "additionalGids", "additionalGIDs",
                    "intelRdt", "netDevices"},
                   findings);
  DeviceEdits edits{.variables = map.variables()};
  for (const YamlNode& item : map.list("deviceNodes")) read_cdi_node(item, findings, edits);
  for (const YamlNode& item : map.list("mounts")) read_cdi_mount(item, findings, edits);
  for (const YamlNode& item : map.list("hooks")) read_cdi_hook(item, findings, edits);
  for (const char* const key : {"additionalGids", "additionalGIDs"}) {  // CDI has both spellings.
    for (const YamlNode& item : map.list(key)) {
      const std::uint32_t group = map.number_in(key, item, ~0U - 1);
      if (group != 0) edits.groups.push_back(group);
    }
  }
  if (map.has("intelRdt"))
    edits.engine_only_edits.push_back(map.with_position("intelRdt", "intelRdt"));
  if (!map.list("netDevices").empty())
    edits.engine_only_edits.push_back(map.with_position("netDevices", "netDevices"));
  return edits;
}

bool is_cdi_name(const std::string& name, const char* marks) {
  const std::string letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  return !name.empty() && name.find_first_not_of(letters + marks) == std::string::npos;
}

}  // namespace

Result<CdiFile> read_cdi_file(const YamlNode& root, const std::string& path) {
  const Sources sources{.file = path};
  Findings findings(sources);
  const CdiMap map(root, {"cdiVersion", "kind", "annotations", "devices", "containerEdits"},
                   findings);
  const std::string version = map.text("cdiVersion");
  map.expect(version.starts_with("0.") || version.starts_with("1."), "cdiVersion",
             "a version such as 0.6.0 or 1.0.0");
  CdiFile file{.kind = map.text("kind"),
               .common = read_cdi_edits(map.at("containerEdits"), findings)};
  map.expect(is_cdi_name(file.kind, "-_./"), "kind", "VENDOR/CLASS, as in nvidia.com/gpu");
  for (const YamlNode& item : map.list("devices")) {
    const CdiMap device(item, {"name", "annotations", "containerEdits"}, findings);
    device.expect(is_cdi_name(device.text("name"), "-_.:"), "name", "letters, digits and -_.:");
    file.devices.push_back(
        {device.text("name"), read_cdi_edits(device.at("containerEdits"), findings)});
  }
  if (const auto& error = findings.error()) return std::unexpected(*error);
  return file;
}

}  // namespace meseta
