#include "services/data/volume_guard.hpp"

#include "services/data_volume.hpp"

namespace meseta::services {

VolumeGuard VolumeGuard::of_new(std::string_view id) {
  // Search only after the last dot, because the service's name comes before that dot and can also
  // contain kCopyMark.
  const bool is_copy = id.find(kCopyMark, id.rfind('.')) != std::string_view::npos;
  return {.phase = is_copy ? Phase::Incomplete : Phase::Open};
}

void VolumeGuard::apply_order(const DataOrder& order) {
  using enum DataOrder::Kind;
  const bool is_sealed_for_it = phase == Phase::Sealed && successor == order.successor;
  switch (order.kind) {
    case Seal:
      if (phase == Phase::Open || (phase == Phase::Sealed && !is_sealed_for_it))
        *this = {Phase::Sealed, seal + 1, order.successor, order.hostname};
      return;
    case Release:
      if (phase == Phase::Sealed) *this = {.seal = seal};
      return;
    case Retire:
      if (is_sealed_for_it && seal == order.seal && !successor.empty()) phase = Phase::Retired;
      return;
    case Open:
      if (phase == Phase::Complete) phase = Phase::Open;
      return;
    case Fetch:
    case Receive:
      if (phase >= Phase::Incomplete && order.seal > seal)
        *this = {.phase = Phase::Incomplete, .seal = order.seal};
      return;
    default:
      return;
  }
}

std::string VolumeGuard::wait_reason() const {
  if (phase == Phase::Open) return "";
  if (phase == Phase::Sealed) return "its data is being copied";
  if (phase == Phase::Retired) return "it is an old copy, as its data has moved to " + hostname;
  return "it is a copy that has not replaced its source volume";
}

}  // namespace meseta::services
