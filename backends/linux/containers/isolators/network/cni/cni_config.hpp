// CniConfig is the configuration of one CNI network: its name and its plugins.
//
// A configuration file has either one plugin (.conf) or a list of plugins (.conflist), and both
// forms are stored here as a list. Fields that only the plugins understand are passed to them
// unchanged.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "api/container.hpp"
#include "engine/base/result.hpp"
#include "engine/resources/json_value.hpp"

namespace meseta {

struct CniConfig {
  // The fields of a JSON object by name. Each value is JSON text.
  using Fields = std::map<std::string, std::string>;

  struct Plugin {
    std::string type;  // The name of the plugin's program.
    bool maps_ports = false;
    Fields fields;
  };

  std::string name;
  std::string version;  // The version of the CNI specification.
  bool check_enabled = true;
  // The plugins, in the order in which ADD runs them. There is at least one.
  std::vector<Plugin> plugins;

  [[nodiscard]] static Result<CniConfig> parse(std::string_view json);
  // Returns this configuration as JSON that parse() can read back.
  [[nodiscard]] std::string text() const;

  // Adds a container's NetworkInfo and port mappings to the plugins' configurations. Fails if no
  // plugin can map the requested ports.
  [[nodiscard]] Result<void> add_request(const api::Container::Network& request);
  // Returns the JSON for the standard input of `plugin`. `result` is the result of an earlier ADD,
  // or empty if there is none.
  [[nodiscard]] std::string input_of(const Plugin& plugin, const std::string& result) const;
  // Returns true for CNI versions before 0.4.0. They have no CHECK, and do not pass the result of
  // ADD to DEL.
  [[nodiscard]] bool predates_check() const { return version < "0.4.0"; }
};

// CniConfigs holds the networks that the .conf, .conflist and .json files in a folder define.
struct CniConfigs {
  // The configuration of each network, by the network's name.
  std::map<std::string, CniConfig> networks;
  std::vector<std::string> errors;  // One error message for each file that cannot be used.

  [[nodiscard]] static CniConfigs read(const std::string& folder);
};

// Returns the string in the field `name` of `object`, or an empty string if the field is missing or
// has another type.
[[nodiscard]] std::string string_field(const JsonValue& object, std::string_view name);

}  // namespace meseta
