// A TarWriter writes entries to stdout in the pax format, with the keywords that GNU tar writes.
//
// The writer of libarchive marks names that are not UTF-8 with a keyword about which GNU tar warns,
// and encodes the names of attributes in a way that GNU tar does not decode.
#pragma once

#include <string>
#include <string_view>

#include "backends/linux/containers/archive/tree_entry.hpp"
#include "backends/linux/containers/archive/tree_reader.hpp"

namespace meseta {

inline constexpr std::string_view kPaxHeaderName = "./PaxHeader";

class TarWriter {
 public:
  // With `lists_as_text`, access lists are written for `tar --acls`, and not as attributes.
  explicit TarWriter(bool lists_as_text) : lists_as_text_(lists_as_text) {}

  // All bytes of the extents must follow.
  [[nodiscard]] Result<void> begin(const TreeEntry& entry, const FileData& data);
  [[nodiscard]] Result<void> write(std::string_view bytes);
  // `after` follows the end of the tar.
  [[nodiscard]] Result<void> finish(std::string_view after);

 private:
  void pad();
  [[nodiscard]] Result<void> flush();

  bool lists_as_text_;
  std::string unwritten_;
  std::uint64_t written_ = 0;
};

}  // namespace meseta
