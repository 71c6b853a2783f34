// A NamespaceSearch is what a command knows when it names neither a namespace nor a folder, and the
// default folder lacks its services. From that it takes a namespace, or says why it takes none.
//
//   1. It takes the only namespace that the caller sees, or else the only one with all services
//      that the command names.
//   2. A command that removes services or data, or that scales a service to 0, takes none. A wrong
//      guess would hit somebody else's application.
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
  std::string folder;  // Empty: there is none, as HOME is not set.
  std::string masters;
  // An error says why the masters have listed none.
  Result<std::vector<VisibleNamespace>> visible;
  std::vector<std::string> services;  // The services that the command names.
  bool removes = false;
};

// For a default folder without any services.
[[nodiscard]] Result<std::string> pick_namespace(const NamespaceSearch& search);

// For a default folder with other services. The command stays with it unless a namespace is taken.
struct OtherNamespaces {
  std::string taken;
  std::string hint;  // If namespaces fit, but none is taken.
};
[[nodiscard]] OtherNamespaces other_namespaces(const NamespaceSearch& search);

// Returns the refusal of a command that must not guess, although these namespaces would fit.
[[nodiscard]] std::string missing_name_text(const std::string& masters,
                                            const std::vector<std::string>& names);
// How to choose among these, as `add --namespace blog or shop`.
[[nodiscard]] std::string namespace_advice(const std::vector<std::string>& names);

}  // namespace meseta::cli
