// SavedSetting is a value that an operator has set at run time to override a flag of the master.
//
// The registry entry has one line with the flag's value at the time of the change, followed by the
// new value. The saved value applies only as long as the flag still has that same value. So the
// most recent change wins, whether it was made by editing the flag or by an API call.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/io/store/registry_store.hpp"

namespace meseta {

struct SavedSetting {
  std::string name;
  std::string configured;  // The current value of the flag, as a single line.

  [[nodiscard]] EntryChange change_to(const std::string& value) const {
    return {name, configured + "\n" + value};
  }
  // Returns the value that is saved in `entries`. Returns nullopt if there is none, or if it was
  // saved while the flag had a different value. Returns an error if the entry is damaged.
  [[nodiscard]] Result<std::optional<std::string>> value_in(const RegistryEntries& entries) const;
};

}  // namespace meseta
