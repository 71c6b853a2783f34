// A tree reader visits what a folder has: each folder before its entries, and those by their names.
//
// So equal trees are read alike on any disk. Links are not followed, and a folder with a mount is
// read as an empty one. visit_tree() cannot do this job, as it skips what it cannot read.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "backends/linux/containers/archive/entry_rules.hpp"
#include "backends/linux/containers/archive/tree_entry.hpp"

namespace meseta {

// The data of a regular file. Other entries have none.
struct FileData {
  struct Extent {
    std::uint64_t begin = 0;  // A multiple of kTreeBlockBytes.
    std::uint64_t end = 0;    // The same, or the size of the file.
  };
  using Take = std::function<Result<void>(std::uint64_t offset, std::string_view part)>;

  std::vector<Extent> extents = {};  // All else are holes.
  // Gives all bytes of the extents, in parts that begin at multiples of kTreeBlockBytes.
  std::function<Result<void>(const Take&)> read = [](const Take&) { return Result<void>(); };
};

struct TreeReading {
  EntryRules rules;
  // A task may change the tree. What vanishes is left out, and a file has the size with which it
  // was opened: it is cut there, or filled with zeros. Otherwise a change is refused.
  bool is_live = false;
  bool from_disk = false;  // Data that are synced are not taken from the cache in memory.
  std::function<Result<void>(const TreeEntry&, const FileData&)> found;
};

[[nodiscard]] Result<void> read_tree(int top, const TreeReading& reading);

}  // namespace meseta
