// A TarWriter writes entries to stdout in the pax format, with the keywords that GNU tar writes.
//
// libarchive's writer is not used, for two reasons. It marks names that are not UTF-8 with a
// keyword that makes GNU tar print a warning, and it encodes the names of extended attributes in a
// way that GNU tar does not decode.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/containers/archive/tree_entry.hpp"
#include "backends/linux/containers/archive/tree_reader.hpp"

namespace meseta {

inline constexpr std::string_view kPaxHeaderName = "./PaxHeader";

class TarWriter {
 public:
  // If `lists_as_text` is true, ACLs are written as the text that `tar --acls` reads. Otherwise
  // they are written as extended attributes.
  explicit TarWriter(bool lists_as_text) : lists_as_text_(lists_as_text) {}

  // Writes the header of `entry`. The caller must then pass all bytes of `data.extents` to write().
  [[nodiscard]] Result<void> begin(const TreeEntry& entry, const FileData& data);
  [[nodiscard]] Result<void> write(std::string_view bytes);
  // Writes the end mark of the tar, followed by the bytes in `after`, and flushes the output.
  [[nodiscard]] Result<void> finish(std::string_view after);

 private:
  void pad();
  [[nodiscard]] Result<void> flush();

  bool lists_as_text_;
  std::string unwritten_;
  std::uint64_t written_ = 0;
};

}  // namespace meseta
