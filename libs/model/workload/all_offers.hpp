// AllOffers is the OfferCollector that holds on to all offers. It is used when no other framework
// needs the offers.
//
// Jobs start in queue order whenever they fit. A job may overtake an earlier job only when the
// framework has a complete view of the free resources. That is the case when no released resources
// still have to be offered (see HeldOffers) and no job has only partly ended. Resources that are
// not offered within Terms::gathering are no longer awaited.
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
