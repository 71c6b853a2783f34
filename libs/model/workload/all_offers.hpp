// AllOffers is the OfferCollector that holds all offers, as no other framework needs them.
//
// Jobs start in their order whenever they fit. A job passes another only with a complete picture:
// no agent owes room (see HeldOffers), and no job is in the middle of its end. Room that is not
// offered within Terms::gathering is no longer expected.
#pragma once

#include "model/workload/offer_collector.hpp"

namespace meseta {

class JobRunner::AllOffers final : public OfferCollector {
 public:
  using OfferCollector::OfferCollector;

  [[nodiscard]] Time act(Calls& calls) override;
  void on_session() override { incomplete_since_ = kTimeMax; }

 private:
  [[nodiscard]] Time hold_all(Calls& calls);

  Time incomplete_since_ = kTimeMax;
};

}  // namespace meseta
