// SavedSetting is a value that an operator has set at run time in place of that of a flag.
//
// Its file has a line with what the flag said at that time, then the new value. The value holds
// only while the flag says the same. So of an edited flag and a call, the later one wins.
#pragma once

#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

struct SavedSetting {
  std::string path;
  std::string configured;  // The value of the flag, in one line.

  [[nodiscard]] Result<void> save(const std::string& value) const;
  // None if there is no value for this flag. A value for another one is removed.
  [[nodiscard]] Result<std::optional<std::string>> load() const;
  void remove() const;
};

}  // namespace meseta
