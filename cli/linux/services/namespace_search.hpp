// A NamespaceSearch is what a command knows when it names neither a namespace nor a folder, and the
// default folder has no services. From that it takes a namespace, or says why it takes none.
//
//   1. It takes the only namespace that the caller sees, or else the only one with all services
//      that the command names.
//   2. A command that removes services or data takes none: a wrong guess could not be undone.
//   3. If it finds nothing, its refusal names the folder and the masters.
//
// It does no I/O. found_namespace.hpp reads the folder and asks the masters.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::cli {

struct VisibleNamespace {
  std::string name;
  std::vector<std::string> services;
};

struct NamespaceSearch {
  std::string folder;
  std::string masters;
  // An error says why the masters have listed none.
  Result<std::vector<VisibleNamespace>> visible;
  std::vector<std::string> services;  // Those that the command names.
  bool removes = false;
};

[[nodiscard]] Result<std::string> pick_namespace(const NamespaceSearch& search);

// How to choose among these, as `add --namespace blog or shop`.
[[nodiscard]] std::string namespace_advice(const std::vector<std::string>& names);

}  // namespace meseta::cli
