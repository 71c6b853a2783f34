// The masters of a cluster keep their registry in the file `registry.db`. A leader that was
// replaced while it hung still has that file open, and could write to it. So its successor uses a
// copy, `registry-1.db`, and so on. The file with the highest number is the current registry.
//
// When the registry has moved to another store, each of these files is replaced by one line of text
// that names the new location. So masters of earlier releases also refuse to use the folder.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// Returns the path of the registry file that the current leader must use. `replaced` is the number
// of leaders that were replaced while they hung. Each replacement starts a new file, because the
// hung leader could still write to the old file. If the new file does not exist yet, this function
// creates it as a copy of the latest earlier registry file, if there is one.
[[nodiscard]] Result<std::string> registry_file(const std::string& folder, std::uint32_t replaced);

// Returns the existing file that registry_file() would use or copy, or nothing if there is no such
// file.
[[nodiscard]] std::optional<std::string> latest_registry_file(const std::string& folder,
                                                              std::uint32_t replaced);

// Returns the highest number of any registry file in `folder`. `registry.db` has the number 0.
[[nodiscard]] std::uint32_t last_registry_number(const std::string& folder);

// Copies a SQLite database, even while another process has locked it and is writing to it.
[[nodiscard]] Result<void> copy_database(const std::string& from, const std::string& to);

// Returns true if `folder` has a registry that has not moved to another store.
[[nodiscard]] bool holds_registry(const std::string& folder);

// Returns the location to which the registry in `folder` has moved, or an empty string if it has
// not moved.
[[nodiscard]] std::string registry_moved_to(const std::string& folder);
[[nodiscard]] Result<void> mark_registry_moved(const std::string& folder, const std::string& to);
[[nodiscard]] Result<void> remove_moved_marks(const std::string& folder);

}  // namespace meseta
