// write_entries() is a registry for tests: it applies changes to a map.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

// Returns the names that were written, and with a `-` those that were removed.
inline std::vector<std::string> write_entries(const std::vector<EntryChange>& changes,
                                              RegistryEntries& entries) {
  std::vector<std::string> names;
  for (const EntryChange& change : changes) {
    names.push_back((change.value ? "" : "-") + change.name);
    if (change.value) {
      entries[change.name] = *change.value;
    } else {
      entries.erase(change.name);
    }
  }
  return names;
}

}  // namespace meseta
