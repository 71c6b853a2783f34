// A durable file is a small file that is replaced atomically. After a crash, it has either the old
// or the new content.
#pragma once

#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Atomically replaces the file at `path` with `text`, and syncs it to disk. The file gets mode
// 0600. Only one writer may write a path at a time.
[[nodiscard]] Result<void> write_durably(const std::string& path, const std::string& text);
[[nodiscard]] Result<void> rename_durably(const std::string& from, const std::string& to);

}  // namespace meseta
