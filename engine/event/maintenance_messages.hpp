// InverseOffers is one of the messages between master and frameworks about planned downtime.
#pragma once

#include <optional>
#include <vector>

#include "engine/event/maintenance.hpp"

namespace meseta {

// Master to framework: asks the framework to release its resources on agents before their planned
// downtime.
struct InverseOffers {
  static constexpr const char* kName = "inverse_offers";
  std::vector<InverseOffer> offers;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
  }
};

// Master to framework: withdraws these inverse offers.
struct RescindInverse {
  static constexpr const char* kName = "rescind_inverse";
  std::vector<OfferId> offers;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
  }
};

// Framework to master: the framework will release the resources before the downtime.
struct AcceptInverse {
  static constexpr const char* kName = "accept_inverse";
  std::vector<OfferId> offers;
  // How long the master waits before the next inverse offer. See Decline::refuse.
  std::optional<Duration> refuse;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
    v("refuse", self.refuse);
  }
};

// Framework to master: the framework might not release the resources before the downtime.
struct DeclineInverse {
  static constexpr const char* kName = "decline_inverse";
  std::vector<OfferId> offers;
  // How long the master waits before the next inverse offer. See Decline::refuse.
  std::optional<Duration> refuse;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("offers", self.offers);
    v("refuse", self.refuse);
  }
};

}  // namespace meseta
