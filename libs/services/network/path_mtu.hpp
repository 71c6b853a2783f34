// PathMtu measures the path MTU to one other router, which is the size of the largest packet that
// the path carries.
//
// Some paths drop large packets without notifying the sender, so the router sends probes of
// different sizes.
//
//   1. The MTU is lowered only after probes of its size got no answer in kMissesMax rounds in a
//      row.
//   2. The MTU is raised as soon as a larger probe is answered.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace meseta::services {

class PathMtu {
 public:
  static constexpr std::uint32_t kBytesMin = 576;
  static constexpr int kMissesMax = 3;

  // `bytes_max` is the size of the largest packet that the router's own link carries.
  explicit PathMtu(std::uint32_t bytes_max) : bytes_max_(bytes_max), bytes_(bytes_max) {}

  // Returns the sizes of the probes for the next round.
  [[nodiscard]] std::vector<std::uint32_t> sizes_to_try() const;
  // Records the result of one round of probes. `largest` is the size of the largest probe that was
  // answered, or 0. Do not call this function for a round in which the other machine did not even
  // answer a small probe.
  void count_round(std::uint32_t largest);

  // Returns the size of the largest packet that the path carries, or nothing if it has not been
  // measured yet.
  [[nodiscard]] std::optional<std::uint32_t> bytes() const;
  // Returns true if the path does not even carry packets of kBytesMin bytes.
  [[nodiscard]] bool is_too_narrow() const { return is_too_narrow_; }

 private:
  std::uint32_t bytes_max_;
  std::uint32_t bytes_;
  // The size of the largest probe that was answered in the rounds that `misses_` counts.
  std::uint32_t best_ = 0;
  int misses_ = 0;
  bool is_measured_ = false;
  bool is_too_narrow_ = false;
};

}  // namespace meseta::services
