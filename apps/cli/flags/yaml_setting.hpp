// yaml_setting() converts a flag's value in a YAML configuration file into the text that a user
// would write on the command line:
//
//     acls: {permissive: false}        {"permissive": false}
//     attributes: {rack: a, zone: b}   rack:a;zone:b
//     attributes: ["rack:a", "zone:b"] rack:a;zone:b
//     port: 5050                       5050
#pragma once

#include <string>

#include "cli/flags/flags.hpp"
#include "text/yaml.hpp"

namespace meseta::cli {

// Returns `value` in the form that the flag takes on the command line. Returns an error if `value`
// is a map or a list but the flag takes a single value. The message begins with the flag's name.
[[nodiscard]] Result<std::string> yaml_setting(const Flag& flag, const YamlNode& value);

}  // namespace meseta::cli
