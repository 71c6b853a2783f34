// A durable file is a small file that is replaced as a whole: after a crash it is either old or
// new.
#pragma once

#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Creates the file with mode 0600. Only one writer at a time.
[[nodiscard]] Result<void> write_durably(const std::string& path, const std::string& text);
[[nodiscard]] Result<void> rename_durably(const std::string& from, const std::string& to);

}  // namespace meseta
