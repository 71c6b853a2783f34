// The functions in this file run the allocator, send its grants to frameworks as offers, and take
// offers back.
//
//     run --Offers--> framework --Accept, Decline--> removed
//         or rescinded, if the agent disconnects or the offer times out
//         or withdrawn, if the framework disconnects
#pragma once

#include <optional>
#include <span>

#include "engine/event/calls.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

// Runs the allocator. Each framework gets one message with its new offers, and one with its new
// inverse offers.
void make_offers(State& m, const Turn& turn);

void on(State& m, const Decline& call, Slot framework, const Turn& turn);

// Declines the listed offers, and ignores any that do not belong to the framework. `refuse` is how
// long the declined resources are not offered to the framework again.
void decline(State& m, Slot framework, std::span<const OfferId> offers,
             std::optional<Duration> refuse, const Turn& turn);

// Removes an offer from the master's tables. The caller must update the allocator for the offer's
// resources.
void release_offer(State& m, OfferTable::Number offer);

// Removes an offer and gives its resources back to the allocator, without a filter.
void recover_offer(State& m, OfferTable::Number offer, Time now);

// Rescinds these offers. Each framework gets one message.
void rescind_offers(State& m, std::span<const OfferTable::Number> offers, const Turn& turn);
void rescind_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn);
void rescind_old_offers(State& m, const Turn& turn);
// Rescinds all offers, because the order in which frameworks get offers has changed. The same
// resources can be offered to the same frameworks again immediately.
void recall_offers(State& m, const Turn& turn);

// Returns the time after which an unanswered offer is rescinded, or nullopt if offers do not time
// out.
[[nodiscard]] std::optional<Duration> offer_timeout(const State& m);

struct OfferDeadline {
  OfferTable::Number offer = kNoSlot;
  Time at = kTimeMax;
};
// Returns the offer that times out first, and when it does. If there are no offers, the result has
// kNoSlot and kTimeMax.
[[nodiscard]] OfferDeadline first_deadline(const State& m, Duration timeout);

// Converts the filter duration `refuse`, which a framework has requested, to the master's clock.
// The two differ only for a framework that runs in real time against a simulated cluster.
[[nodiscard]] std::optional<Duration> filter_span(const State& m, FrameworkId framework,
                                                  std::optional<Duration> refuse);

// Takes back all offers of a framework without notifying it. It is called when the framework's
// session has ended.
void withdraw_offers(State& m, Slot framework, const Turn& turn);

}  // namespace meseta::master
