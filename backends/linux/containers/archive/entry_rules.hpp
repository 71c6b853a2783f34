// EntryRules are what an archive may bring into a volume.
//
// An export is fitted to the rules that an import is checked by, so each export can be imported. A
// move comes from another agent, and keeps the rights that files have there.
#pragma once

#include "backends/linux/containers/archive/tree_entry.hpp"

namespace meseta {

// Returns true if the archive of a whole volume with folders may have an entry of this path and
// type.
[[nodiscard]] bool belongs_in_folders(const TreeEntry& entry);

struct EntryRules {
  bool is_move = false;
  bool has_folders = false;  // The volume has the form of volumes/data_folders.hpp.

  // Removes what check() would refuse. False: the entry is left out, with all below it.
  [[nodiscard]] bool fit(TreeEntry& entry) const;
  // Also replaces what the archive does not decide. False: the entry is skipped.
  [[nodiscard]] Result<bool> check(TreeEntry& entry) const;
  // Whether the folder belongs to the agent, whatever the archive says.
  [[nodiscard]] bool is_agents(std::string_view path) const;
};

}  // namespace meseta
