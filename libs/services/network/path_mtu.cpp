#include "services/network/path_mtu.hpp"

#include <algorithm>
#include <utility>

namespace meseta::services {

// Nearly all paths with a small MTU are tunnels, whose headers take less than 200 bytes. So the
// probe sizes are close together from kFineStepsFrom on.
std::vector<std::uint32_t> PathMtu::sizes_to_try() const {
  constexpr std::uint32_t kFineStepsFrom = 1'200;
  constexpr std::uint32_t kFineStep = 20;
  constexpr std::uint32_t kCoarseStep = 200;
  std::vector<std::uint32_t> sizes{bytes_max_};
  if (bytes_ < bytes_max_) sizes.push_back(bytes_);
  if (misses_ == 0 && !is_too_narrow_) return sizes;
  for (std::uint32_t size = kBytesMin; size < bytes_;) {
    sizes.push_back(size);
    const std::uint32_t step = size < kFineStepsFrom ? kCoarseStep : kFineStep;
    size += step - size % step;
  }
  return sizes;
}

void PathMtu::count_round(std::uint32_t largest) {
  best_ = std::max(best_, largest);
  if (largest < bytes_ && ++misses_ < kMissesMax) return;
  misses_ = 0;
  is_measured_ = true;
  is_too_narrow_ = best_ == 0;
  if (!is_too_narrow_) bytes_ = std::exchange(best_, 0);
}

std::optional<std::uint32_t> PathMtu::bytes() const {
  return is_measured_ ? std::optional(bytes_) : std::nullopt;
}

}  // namespace meseta::services
