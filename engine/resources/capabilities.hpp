// Capabilities is the set of special resources that a framework can handle.
//
// A framework that lacks a capability is not offered the corresponding resources. In the v1 API the
// capabilities are named REVOCABLE_RESOURCES, SHARED_RESOURCES, GPU_RESOURCES,
// RESERVATION_REFINEMENT and REGION_AWARE.
#pragma once

namespace meseta {

struct Capabilities {
  // The framework accepts resources that can be taken back from running tasks.
  bool revocable_resources = false;
  // The framework accepts volumes that several tasks use at the same time.
  bool shared_resources = false;
  bool gpu_resources = false;  // The framework accepts agents that have GPUs.
  // The framework accepts reservations that refine another reservation.
  bool reservation_refinement = false;
  bool region_aware = false;  // The framework accepts agents outside the master's region.

  [[nodiscard]] bool empty() const { return *this == Capabilities{}; }

  friend bool operator==(const Capabilities&, const Capabilities&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("revocable_resources", self.revocable_resources);
    v("shared_resources", self.shared_resources);
    v("gpu_resources", self.gpu_resources);
    v("reservation_refinement", self.reservation_refinement);
    v("region_aware", self.region_aware);
  }
};

}  // namespace meseta
