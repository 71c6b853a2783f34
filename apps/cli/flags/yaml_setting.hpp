// yaml_setting() is the value that a configuration file sets a flag to, as one would write it on
// the command line.
//
//     acls: {permissive: false}        {"permissive": false}
//     attributes: {rack: a, zone: b}   rack:a;zone:b
//     attributes: ["rack:a", "zone:b"] the same
//     port: 5050                       5050
#pragma once

#include <string>

#include "cli/flags/flags.hpp"
#include "text/yaml.hpp"

namespace meseta::cli {

// Refuses a map or list for a flag with a plain value. Errors begin with the name of the flag.
[[nodiscard]] Result<std::string> yaml_setting(const Flag& flag, const YamlNode& value);

}  // namespace meseta::cli
