// EntryRules decide which entries of an archive may be written into a volume.
//
// An export adjusts its entries to the same rules that an import checks, so every export can be
// imported. The archive of a move comes from another agent, so its files keep the privileges that
// they have there, such as setuid bits.
#pragma once

#include "backends/linux/containers/archive/tree_entry.hpp"

namespace meseta {

// Returns true if the path and type of `entry` are allowed in the archive of a whole volume that
// has the layout NAME/data/... (volumes/data_folders.hpp).
[[nodiscard]] bool is_allowed_in_layout(const TreeEntry& entry);

struct EntryRules {
  bool is_move = false;
  // True if the volume has the layout that volumes/data_folders.hpp describes.
  bool has_folders = false;

  // Prepares `entry` for packing by removing the mode bits and attributes that check() would
  // refuse. Returns false if the entry, and everything below it, must be left out of the archive.
  [[nodiscard]] bool sanitize(TreeEntry& entry) const;
  // Checks `entry` before it is unpacked, and fails if it is not allowed. Resets the owner, mode
  // and attributes of a folder that belongs to the agent. Returns false if the entry must be
  // skipped.
  [[nodiscard]] Result<bool> check(TreeEntry& entry) const;
  // Returns true if the folder at `path` belongs to the agent, whichever owner the archive names.
  [[nodiscard]] bool is_agent_owned(std::string_view path) const;
};

}  // namespace meseta
