// A TarReader reads the entries of the tar or cpio archive on stdin, and checks that the archive is
// complete.
//
// The paths that it returns are relative and contain no `..`. Names are returned byte for byte.
// This relies on the "C" locale, because libarchive would normalise names in a UTF-8 locale.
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

  // Returns the next entry, or nothing after the last entry.
  [[nodiscard]] Result<std::optional<TreeEntry>> next();
  // Passes the data of the entry that next() has just returned to `take`, in order. Holes of sparse
  // files are skipped.
  [[nodiscard]] Result<void> read_data(const FileData::Take& take);
  // Reads and checks the input that follows the last entry. For a move, returns the sender's digest
  // (TreeDigest::seal()). Otherwise returns an empty string.
  [[nodiscard]] Result<std::string> finish();
  // Returns true if TarWriter wrote the archive. The result is valid after the first call of
  // next().
  [[nodiscard]] bool is_export() const;

 private:
  [[nodiscard]] std::unexpected<Refusal> read_error() const;

  bool is_move_;
  KnownNames names_;
  ArchiveInput input_;
  LibraryReader reader_;
  bool opened_ = false;
  std::optional<std::string> last_path_;
};

}  // namespace meseta
