// SavedSetting is a value that an operator has set at run time in place of that of a flag.
//
// Its entry in the registry has a line with what the flag said at that time, then the new value.
// The value holds only while the flag says the same. So of an edited flag and a call, the later one
// wins.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

struct SavedSetting {
  std::string name;
  std::string configured;  // The value of the flag, in one line.

  [[nodiscard]] EntryChange with(const std::string& value) const {
    return {name, configured + "\n" + value};
  }
  // None if there is no value for this flag.
  [[nodiscard]] Result<std::optional<std::string>> value_in(const RegistryEntries& entries) const;
};

}  // namespace meseta
