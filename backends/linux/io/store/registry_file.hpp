// The registry of a cluster's masters is `registry.db`. A leader that was replaced while it hung
// still has that file open, and could write to it. So its successor uses a copy, `registry-1.db`,
// and so on: the one with the highest number counts.
//
// When the registry has moved to another store, each of these files is a line of text that says
// where to. So masters of earlier releases refuse the folder, too.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta {

// The path of the registry after so many leaders were replaced while they hung. Copies the earlier
// registry if necessary.
[[nodiscard]] Result<std::string> registry_file(const std::string& folder, std::uint32_t replaced);

// The file that registry_file() would use or copy. None: there is none.
[[nodiscard]] std::optional<std::string> latest_registry_file(const std::string& folder,
                                                              std::uint32_t replaced);

// The highest number of a registry in the folder.
[[nodiscard]] std::uint32_t last_registry_number(const std::string& folder);

// Copies a database that another process may have locked and be writing to.
[[nodiscard]] Result<void> copy_database(const std::string& from, const std::string& to);

// Whether the folder has a registry that has not moved.
[[nodiscard]] bool holds_registry(const std::string& folder);

// Empty if it has not moved.
[[nodiscard]] std::string registry_moved_to(const std::string& folder);
[[nodiscard]] Result<void> mark_registry_moved(const std::string& folder, const std::string& to);
[[nodiscard]] Result<void> remove_moved_marks(const std::string& folder);

}  // namespace meseta
