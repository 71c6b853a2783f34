#include "backends/linux/containers/archive/tree_digest.hpp"

#include <endian.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>

namespace meseta {

namespace {

void fold_text(Digest& digest, std::string_view text) {
  digest.fold_bytes(text.data(), text.size());
}

bool has_only_zeros(std::string_view block) {
  static constexpr std::array<char, kTreeBlockBytes> kZeros{};
  return std::memcmp(block.data(), kZeros.data(), block.size()) == 0;
}

// Hashes `block` in eight independent lanes, which the CPU computes several times faster than a
// single digest. As in Digest, each step is a bijection, so a step never hides a difference in the
// input.
void fold_block(Digest& digest, std::string_view block) {
  std::array<std::uint64_t, 8> lanes{1, 2, 3, 4, 5, 6, 7, 8};
  const char* at = block.data();
  for (std::size_t rounds = block.size() / sizeof lanes; rounds > 0; --rounds) {
    for (std::uint64_t& lane : lanes) {
      std::uint64_t word = 0;
      std::memcpy(&word, at, sizeof word);
      at += sizeof word;
      lane = std::rotl((lane ^ le64toh(word)) * 0x9e3779b97f4a7c15U, 31);
    }
  }
  for (const std::uint64_t lane : lanes) digest.fold(lane);
  digest.fold_bytes(at, block.size() % sizeof lanes);
}

}  // namespace

void TreeDigest::add(const TreeEntry& entry) {
  // Skip lost+found, because it may exist on only one of the two disks.
  if (entry.path == kLostAndFoundName && entry.is_folder()) return;
  fold_text(common_, entry.path);
  fold_text(common_, entry.target);
  common_.fold(entry.is_hard_link ? 0 : entry.mode);
  if (entry.is_hard_link) return;
  common_.fold(entry.size);
  // The time is clamped, because some file systems store only times from 0 to INT32_MAX.
  common_.fold(static_cast<std::uint64_t>(std::clamp<time_t>(entry.modified.tv_sec, 0, INT32_MAX)));
  root_only_.fold(entry.uid);
  root_only_.fold(entry.gid);
  for (const auto& [name, value] : entry.attributes) {
    if (name == "security.selinux") continue;
    Digest& digest = is_unprivileged_attribute(name) ? common_ : root_only_;
    fold_text(digest, name);
    fold_text(digest, value);
  }
}

void TreeDigest::add(std::uint64_t offset, std::string_view data) {
  for (std::size_t at = 0; at < data.size(); at += kTreeBlockBytes) {
    const std::string_view block = data.substr(at, kTreeBlockBytes);
    if (has_only_zeros(block)) continue;
    common_.fold(offset + at);
    fold_block(common_, block);
  }
}

std::string TreeDigest::seal() const {
  return std::string(kSealStart) + common_.hex() + " " + root_only_.hex() + "\n";
}

bool TreeDigest::matches(std::string_view seal, bool as_root) const {
  const std::size_t compared = as_root ? kSealBytes : kSealStart.size() + 32;
  return seal.substr(0, compared) == this->seal().substr(0, compared);
}

}  // namespace meseta
