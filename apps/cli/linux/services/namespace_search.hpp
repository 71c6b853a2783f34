// This file chooses a namespace for a command that names neither a namespace nor a state folder,
// when the default state folder does not have the command's services. NamespaceSearch holds the
// input for that choice. The rules are:
//
//   1. The command uses the only namespace that the caller can see, or else the only namespace
//      that has all services that the command names.
//   2. No namespace is chosen for a command that removes services or data, or that scales a
//      service to 0. A wrong guess would affect somebody else's application.
//   3. If no namespace is found, the error names the state folder and the masters.
//
// This file does no I/O. found_namespace.hpp reads the folder and queries the masters.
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
  // The path of the default state folder, or empty if there is none because HOME is not set.
  std::string folder;
  std::string masters;
  // The namespaces that the caller can see, or the error from asking the masters.
  Result<std::vector<VisibleNamespace>> visible;
  std::vector<std::string> services;  // The services that the command names.
  bool removes = false;
};

// Returns the namespace to use when the default state folder has no services at all, or an error
// that says why none is chosen.
[[nodiscard]] Result<std::string> pick_namespace(const NamespaceSearch& search);

// The result of a search when the default state folder has services, but not those that the command
// names. The command uses the namespace `chosen`, or the folder if `chosen` is empty.
struct OtherNamespaces {
  std::string chosen;
  // A hint for the user if some namespaces match but none was chosen. Otherwise it is empty.
  std::string hint;
};
[[nodiscard]] OtherNamespaces other_namespaces(const NamespaceSearch& search);

// Returns the error message for a command that removes or stops something and was given no
// namespace. Such a command never chooses a namespace by itself. `masters` is the address of the
// masters as the user sees it, and `names` are the namespaces that the message suggests.
[[nodiscard]] std::string missing_name_text(const std::string& masters,
                                            const std::vector<std::string>& names);
// Returns advice on how to select one of the namespaces `names`, such as `add --namespace blog or
// shop`.
[[nodiscard]] std::string namespace_advice(const std::vector<std::string>& names);

}  // namespace meseta::cli
