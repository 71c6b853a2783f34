// A TarReader reads the entries of the tar or cpio archive on stdin, and sees that it is whole.
//
// The paths that it returns are relative and have no `..`. Names stay the bytes that they are: the
// locale is "C", as libarchive would normalise them in one with UTF-8.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/containers/archive/access_lists.hpp"
#include "backends/linux/containers/archive/archive_input.hpp"
#include "backends/linux/containers/archive/tree_entry.hpp"
#include "backends/linux/containers/archive/tree_reader.hpp"

namespace meseta {

class TarReader {
 public:
  TarReader(bool is_move, KnownNames names);

  // None: the last one was read.
  [[nodiscard]] Result<std::optional<TreeEntry>> next();
  // Of that entry, in order, without its holes.
  [[nodiscard]] Result<void> read_data(const FileData::Take& take);
  // Reads what follows the last entry. Returns the seal of a move (tree_digest.hpp).
  [[nodiscard]] Result<std::string> finish();
  // Returns true if TarWriter has written the archive. It is known after the first next().
  [[nodiscard]] bool is_export() const;

 private:
  [[nodiscard]] tl::unexpected<Refusal> broken() const;

  bool is_move_;
  KnownNames names_;
  ArchiveInput input_;
  LibraryReader reader_;
  bool opened_ = false;
  std::optional<std::string> last_path_;
};

}  // namespace meseta
