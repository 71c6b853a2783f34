// A TreeDigest is a hash of all that a move keeps. It finds accidents; it is not cryptographic.
//
// It leaves out what two disks can differ in: the places of holes, fractions of seconds, times of
// access, and the labels of SELinux. Its seal follows the end of the tar of a move.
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
  // Of the last entry. `offset` is a multiple of kTreeBlockBytes.
  void add(std::uint64_t offset, std::string_view data);

  [[nodiscard]] std::string seal() const;
  // `as_root`: also in what only root can keep.
  [[nodiscard]] bool matches(std::string_view seal, bool as_root) const;

 private:
  Digest common_;
  Digest of_root_;
};

}  // namespace meseta
