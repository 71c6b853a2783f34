// make_offers() is the function that runs the allocator and sends its grants as offers.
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

// Sends one message to each framework that gets offers, and one to each that gets inverse offers.
void make_offers(State& m, const Turn& turn);

void on(State& m, const Decline& call, Slot framework, const Turn& turn);

// Declines those of the offers that belong to the framework, with a filter for the time `refuse`.
void decline(State& m, Slot framework, std::span<const OfferId> offers,
             std::optional<Duration> refuse, const Turn& turn);

// Removes an offer from the table. The caller must account for its resources.
void release_offer(State& m, OfferTable::Number offer);

// Removes an offer and gives its resources back to the allocator, without a filter.
void recover_offer(State& m, OfferTable::Number offer, Time now);

// Rescinds these offers. Each framework gets one message.
void rescind_offers(State& m, std::span<const OfferTable::Number> offers, const Turn& turn);
void rescind_offers_of_agents(State& m, std::span<const Slot> agents, const Turn& turn);
void rescind_old_offers(State& m, const Turn& turn);
// Rescinds all offers, as the order of clients has changed. The same offers can be made again.
void recall_offers(State& m, const Turn& turn);

// The time after which an unanswered offer is rescinded. Absent if there is no limit.
[[nodiscard]] std::optional<Duration> offer_timeout(const State& m);

struct OfferDeadline {
  OfferTable::Number offer = kNoSlot;
  Time at = kTimeMax;
};
// The offer that times out first, if there is any.
[[nodiscard]] OfferDeadline first_deadline(const State& m, Duration timeout);

// The duration of a filter that the framework has asked for, on the master's clock.
[[nodiscard]] std::optional<Duration> filter_span(const State& m, FrameworkId framework,
                                                  std::optional<Duration> refuse);

// Called when the framework's session has ended. Removes all its offers.
void withdraw_offers(State& m, Slot framework, const Turn& turn);

}  // namespace meseta::master
