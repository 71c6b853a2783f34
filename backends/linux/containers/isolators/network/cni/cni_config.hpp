// CniConfig is the configuration of one CNI network: its name and its plugins.
//
// A file has either one plugin (.conf) or a list of them (.conflist). Both become a list here.
// Fields that only plugins know are passed on as they are.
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
  using Fields = std::map<std::string, std::string>;  // Of an object. The values are JSON.

  struct Plugin {
    std::string type;  // The name of its program.
    bool maps_ports = false;
    Fields fields;
  };

  std::string name;
  std::string version;  // Of the CNI specification.
  bool check_enabled = true;
  std::vector<Plugin> plugins;  // At least one, in the order of ADD.

  [[nodiscard]] static Result<CniConfig> parse(std::string_view json);
  // What parse() reads as the same configuration.
  [[nodiscard]] std::string text() const;

  // Passes what a container asks of this network on to the plugins.
  [[nodiscard]] Result<void> add_request(const api::Container::Network& request);
  // The standard input of a plugin. `result`: of an earlier ADD, or empty.
  [[nodiscard]] std::string input_of(const Plugin& plugin, const std::string& result) const;
  // Version 0.4.0 has added CHECK, and gives DEL the result of ADD.
  [[nodiscard]] bool before_check() const { return version < "0.4.0"; }
};

// The files .conf, .conflist and .json of a folder.
struct CniConfigs {
  std::map<std::string, CniConfig> networks;  // By name.
  std::vector<std::string> errors;            // One for each file that cannot be used.

  [[nodiscard]] static CniConfigs read(const std::string& folder);
};

// Empty if the object has no such field, or if that is not a string.
[[nodiscard]] std::string string_field(const JsonValue& object, std::string_view name);

}  // namespace meseta
