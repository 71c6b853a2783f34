// read_tree() visits everything below a folder. It visits each folder before the folder's entries,
// and the entries in the order of their names.
//
// Equal trees are therefore read in the same order on any disk. Symbolic links are not followed,
// and a folder that is a mount point is read as an empty folder. visit_tree() is not suitable for
// this job, because it skips what it cannot read.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "backends/linux/containers/archive/entry_rules.hpp"
#include "backends/linux/containers/archive/tree_entry.hpp"

namespace meseta {

// FileData gives access to the contents of a regular file. It is empty for other kinds of entries.
struct FileData {
  struct Extent {
    std::uint64_t begin = 0;  // The start offset, which is a multiple of kTreeBlockBytes.
    // The end offset, which is a multiple of kTreeBlockBytes or the size of the file.
    std::uint64_t end = 0;
  };
  using Take = std::function<Result<void>(std::uint64_t offset, std::string_view part)>;

  // The ranges of the file that hold data. The rest of the file consists of holes.
  std::vector<Extent> extents = {};
  // Passes all bytes of the extents to the callback, in parts that begin at multiples of
  // kTreeBlockBytes.
  std::function<Result<void>(const Take&)> read = [](const Take&) { return Result<void>(); };
};

struct TreeReadOptions {
  EntryRules rules;
  // True if a task may change the tree while it is read. An entry that disappears is then left out,
  // and a file is truncated or padded with zeros to the size that it had when it was opened. If
  // false, a change is an error.
  bool is_live = false;
  // If true, data that have been synced are read from the disk instead of the page cache.
  bool from_disk = false;
  std::function<Result<void>(const TreeEntry&, const FileData&)> on_entry;
};

[[nodiscard]] Result<void> read_tree(int top, const TreeReadOptions& reading);

}  // namespace meseta
