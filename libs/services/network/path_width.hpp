// PathWidth is the size of the largest packets that the path to one other router carries.
//
// Some paths drop large packets without a message to the sender, so the router tries sizes itself.
//
//   1. The width falls only after kMissesMax rounds in a row without an answer of that size.
//   2. The width rises as soon as a larger probe is answered.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace meseta::services {

class PathWidth {
 public:
  static constexpr std::uint32_t kBytesMin = 576;
  static constexpr int kMissesMax = 3;

  // `bytes_max` is what the router's own link carries.
  explicit PathWidth(std::uint32_t bytes_max) : bytes_max_(bytes_max), bytes_(bytes_max) {}

  // Returns the sizes of the probes for the next round.
  [[nodiscard]] std::vector<std::uint32_t> sizes_to_try() const;
  // `largest` is the size of the largest probe that was answered, or 0. A round in which the other
  // machine has not answered a small probe either must not be counted.
  void count_round(std::uint32_t largest);

  // Returns nothing until the width has been measured.
  [[nodiscard]] std::optional<std::uint32_t> bytes() const;
  // Returns true if the path does not even carry kBytesMin.
  [[nodiscard]] bool is_too_narrow() const { return is_too_narrow_; }

 private:
  std::uint32_t bytes_max_;
  std::uint32_t bytes_;
  std::uint32_t best_ = 0;  // The largest answered size in the rounds that `misses_` counts.
  int misses_ = 0;
  bool is_measured_ = false;
  bool is_too_narrow_ = false;
};

}  // namespace meseta::services
