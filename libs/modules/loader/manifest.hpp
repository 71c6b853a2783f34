// A manifest is the list of libraries and their modules, in the JSON form of Mesos' `--modules`.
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
  std::string file;  // If empty, `name` says which library to search for.
  std::string name;
  std::vector<ModuleRequest> modules;
};

// Errors begin with `column N: `.
[[nodiscard]] Result<std::vector<LibraryRequest>> parse_manifest(std::string_view json);

// Whether it can be the name of a C symbol, of at most 255 bytes.
[[nodiscard]] bool is_module_name(std::string_view name);

}  // namespace meseta
