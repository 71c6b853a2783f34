#include "backends/linux/containers/isolators/network/cni/cni_config.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/compact_json.hpp"
#include "engine/resources/json_fault.hpp"
#include "text/file.hpp"

namespace meseta {

namespace {

constexpr std::array<std::string_view, 7> kCniVersions{"0.1.0", "0.2.0", "0.3.0", "0.3.1",
                                                       "0.4.0", "1.0.0", "1.1.0"};

std::string serialized(const JsonValue& value);

CniConfig::Fields object_fields(const JsonValue& object) {
  CniConfig::Fields fields;
  for (std::size_t i = 0; i < object.keys.size(); ++i) {
    fields[object.keys[i]] = serialized(object.items[i]);
  }
  return fields;
}

std::string serialized(const JsonValue& value) {
  if (value.kind == JsonValue::Kind::Null) return "null";
  if (value.kind == JsonValue::Kind::String) return json_quoted(value.text);
  if (value.kind == JsonValue::Kind::Object) return json_object(object_fields(value));
  if (value.kind != JsonValue::Kind::Array) return value.text;
  return json_array(value.items, serialized);
}

// Sets the field `name` in `object`, which is the text of a JSON object or is empty. The other
// fields are kept.
void set_field(std::string& object, const char* name, const std::string& json) {
  CniConfig::Fields fields = object_fields(parse_json(object).value_or(JsonValue()));
  fields[name] = json;
  object = json_object(fields);
}

bool is_true_in(const JsonValue* object, std::string_view name) {
  const JsonValue* const field = object == nullptr ? nullptr : object->find(name);
  return field != nullptr && field->text == "true";
}

// Returns the name in `field`. Only a few characters are allowed, because the names of networks and
// plugins are used as file names.
Result<std::string> name_field(const JsonValue& object, const std::string& field) {
  std::string name = string_field(object, field);
  const auto allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '_' || c == '.' || c == '-';
  };
  if (!name.empty() && name[0] != '.' && std::all_of(name.begin(), name.end(), allowed))
    return name;
  return refuse(field + ": expected a name that contains only letters, digits, '_', '.' and '-'");
}

std::string port_mapping_json(const api::Container::Docker::Port& port) {
  return json_object(CniConfig::Fields{{"hostPort", std::to_string(port.host)},
                                       {"containerPort", std::to_string(port.container)},
                                       {"protocol", json_quoted(port.protocol)}});
}

// Formats an error in the file at `path`. A JSON syntax error gets a line number, because the
// parser reports only an offset from the start of the text.
std::string error_in_file(const std::string& path, std::string_view text,
                          const std::string& error) {
  const auto found = find_json_fault(text);
  if (!found) return path + ": " + error;
  const std::string_view read = text.substr(0, found->column - 1);
  return path + ":" + std::to_string(std::count(read.begin(), read.end(), '\n') + 1) + ": " +
         found->what;
}

Result<CniConfig> read_cni_file(const std::string& path) {
  const auto text = DiskFiles().read(path);
  TRY(text);
  auto config = CniConfig::parse(*text);
  if (!config) return refuse(error_in_file(path, *text, config.error().message));
  return config;
}

}  // namespace

std::string string_field(const JsonValue& object, std::string_view name) {
  const JsonValue* const field = object.find(name);
  return field != nullptr && field->kind == JsonValue::Kind::String ? field->text : "";
}

Result<CniConfig> CniConfig::parse(std::string_view json) {
  const auto root = parse_json(json);
  TRY(root);
  const auto name = name_field(*root, "name");
  TRY(name);
  const JsonValue* const version = root->find("cniVersion");
  CniConfig config{.name = *name,
                   .version = version == nullptr ? std::string(kCniVersions[0]) : version->text,
                   .check_enabled = !is_true_in(&*root, "disableCheck")};
  if (std::find(kCniVersions.begin(), kCniVersions.end(), config.version) == kCniVersions.end()) {
    return refuse("cniVersion: '" + config.version + "': expected a version from 0.1.0 to 1.1.0");
  }
  const JsonValue* const list = root->find("plugins");
  if (list != nullptr && (list->kind != JsonValue::Kind::Array || list->items.empty())) {
    return refuse("plugins: expected a list of at least one plugin");
  }
  for (const JsonValue& plugin : list == nullptr ? std::vector{*root} : list->items) {
    const auto type = name_field(plugin, "type");
    TRY(type);
    config.plugins.push_back({.type = *type,
                              .maps_ports = is_true_in(plugin.find("capabilities"), "portMappings"),
                              .fields = object_fields(plugin)});
  }
  return config;
}

std::string CniConfig::text() const {
  const auto write = [](const Plugin& plugin) { return json_object(plugin.fields); };
  return json_object(Fields{{"name", json_quoted(name)},
                            {"cniVersion", json_quoted(version)},
                            {"disableCheck", check_enabled ? "false" : "true"},
                            {"plugins", json_array(plugins, write)}});
}

Result<void> CniConfig::add_request(const api::Container::Network& request) {
  bool mapped = request.ports.empty();
  for (Plugin& plugin : plugins) {
    // Plugins that were written for Mesos look for the task's labels in this field.
    set_field(plugin.fields["args"], "org.apache.mesos",
              json_object({{"network_info", request.info}}));
    if (!plugin.maps_ports || request.ports.empty()) continue;
    set_field(plugin.fields["runtimeConfig"], "portMappings",
              json_array(request.ports, port_mapping_json));
    mapped = true;
  }
  if (mapped) return {};
  return refuse("port_mappings: network '" + name +
                "' has no plugin with the portMappings capability, such as portmap");
}

std::string CniConfig::input_of(const Plugin& plugin, const std::string& result) const {
  Fields fields = plugin.fields;
  fields["name"] = json_quoted(name);
  fields["cniVersion"] = json_quoted(version);
  if (!result.empty()) fields["prevResult"] = result;
  return json_object(fields);
}

CniConfigs CniConfigs::read(const std::string& folder) {
  std::set<std::string> paths;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    const std::string name = entry.path().filename();
    const bool known =
        name.ends_with(".conf") || name.ends_with(".conflist") || name.ends_with(".json");
    if (known && !name.starts_with('.')) paths.insert(entry.path());
  }
  CniConfigs all;
  if (error) all.errors.push_back(folder + ": " + error.message());
  for (const std::string& path : paths) {
    const auto config = read_cni_file(path);
    if (!config) {
      all.errors.push_back(config.error().message);
    } else if (!all.networks.emplace(config->name, *config).second) {
      all.errors.push_back(path + ": another file already defines the network '" + config->name +
                           "'");
    }
  }
  return all;
}

}  // namespace meseta
