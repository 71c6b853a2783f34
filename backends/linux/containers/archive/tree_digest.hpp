// A TreeDigest is a hash of everything that a move of a volume preserves. It detects accidental
// damage, and is not cryptographic.
//
// The hash leaves out what may differ between two disks: the positions of holes, fractions of
// seconds, access times, and SELinux labels. The digest in text form is called the seal. In a move,
// the seal is sent after the end of the tar.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/containers/archive/tree_entry.hpp"
#include "engine/base/digest.hpp"

namespace meseta {

class TreeDigest {
 public:
  static constexpr std::string_view kSealStart = "meseta-move-1 ";
  static constexpr std::size_t kSealBytes = kSealStart.size() + 32 + 1 + 32 + 1;

  void add(const TreeEntry& entry);
  // Adds file data of the entry that was added last. `offset` must be a multiple of
  // kTreeBlockBytes.
  void add(std::uint64_t offset, std::string_view data);

  [[nodiscard]] std::string seal() const;
  // Returns true if `seal` equals the seal of this digest. The part that only root can preserve
  // (owners and privileged attributes) is compared only if `as_root` is true.
  [[nodiscard]] bool matches(std::string_view seal, bool as_root) const;

 private:
  Digest common_;
  Digest root_only_;
};

}  // namespace meseta
