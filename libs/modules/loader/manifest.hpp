// A manifest lists the libraries to load and their modules. It has the same JSON format as the
// `--modules` flag of Mesos.
//
//     {"libraries": [{"file": "/opt/libx.so",                  or "name": "x"
//                     "modules": [{"name": "x_policy",
//                                  "parameters": [{"key": "k", "value": "v"}]}]}]}
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"
#include "modules/module.hpp"

namespace meseta {

struct ModuleRequest {
  std::string name;
  ModuleParameters parameters;
};

struct LibraryRequest {
  std::string file;  // The path of the library. If empty, the library is searched for by `name`.
  std::string name;
  std::vector<ModuleRequest> modules;
};

// Parses a manifest. Error messages begin with `column N: `.
[[nodiscard]] Result<std::vector<LibraryRequest>> parse_manifest(std::string_view json);

// Returns true if `name` is a valid C identifier of at most 255 bytes.
[[nodiscard]] bool is_module_name(std::string_view name);

}  // namespace meseta
