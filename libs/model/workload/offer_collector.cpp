#include "model/workload/offer_collector.hpp"

#include <algorithm>

#include "model/workload/job_starter.hpp"
#include "model/workload/placement_ledger.hpp"

namespace meseta {

namespace {

// The filter duration for offers that are declined between turns. It can be long, because the
// master offers an agent again as soon as more resources become free on it.
constexpr Duration kFilterBetweenTurns = minutes(5);

}  // namespace

void JobRunner::OfferCollector::on_offers(std::span<const Offer> offers, Calls& calls) {
  runner_.starter_->hold(offers, calls);
}

void JobRunner::OfferCollector::decline_all(Calls& calls) {
  if (held().empty()) return;
  // Under spread or affinity rules, a launch on another agent can make a declined agent usable
  // without freeing anything on it. The master would not offer that agent again, so use a short
  // filter.
  const auto can_open = [&](const JobQueue::Job& job) {
    return rules()->can_open(runner_.queue_.need(job.need).kind);
  };
  const bool soon =
      rules() != nullptr && std::ranges::any_of(runner_.queue_.first_of_each_need(), can_open);
  calls.decline({.offers = held().take_all(),
                 .refuse = std::max(runner_.options().refuse,
                                    soon ? terms().gathering : kFilterBetweenTurns)});
}

}  // namespace meseta
