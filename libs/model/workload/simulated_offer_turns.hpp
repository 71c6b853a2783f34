// SimulatedOfferTurns is the OfferCollector that is used with OwnOffers when the framework has a
// quota limit. See Terms::alone.
//
// It sends one demand for as many tasks as the limit allows, and keeps the resulting offers. To
// imitate the timing of OfferTurns, it starts jobs only at the times when OfferTurns would hold
// offers:
//
// 1. During a turn.
// 2. When a job enters the empty queue.
// 3. When resources are released while OfferTurns would still be waiting for offers, because none
//    has arrived since its last request. The first offer covers only one task, and OfferTurns
//    stops waiting if that is too little.
//
// If capacity is still free after a turn, the master would offer it on another agent, so one turn
// would follow another. Such turns decide nothing until the queue changes, so this class skips
// them.
#pragma once

#include <span>

#include "model/workload/own_offers.hpp"
#include "model/workload/turn_taker.hpp"

namespace meseta {

class JobRunner::SimulatedOfferTurns final : public TurnTaker {
 public:
  // `offers` must outlive this object. All tasks of the runner must have the same demand.
  SimulatedOfferTurns(JobRunner& runner, OwnOffers& offers) : TurnTaker(runner), offers_(offers) {}

  [[nodiscard]] Time act(Calls& calls) override;
  void on_session() override;
  void on_offers(std::span<const Offer> offers, Calls& calls) override;

 private:
  bool decide(bool turn_ends, Calls& calls) override;
  void on_turn(bool revive, Calls& calls) override;
  Time on_pause(Pause pause, Calls& calls) override;

  void ask_for_limit(Calls& calls);
  void skip_idle_turns();
  [[nodiscard]] bool has_free_capacity() const;

  OwnOffers& offers_;
  // The start of the first turn that is being skipped because it would decide nothing. kTimeMax if
  // no turn is being skipped.
  Time idle_turn_ = kTimeMax;
  bool asked_ = false;
  bool listens_ = false;
};

}  // namespace meseta
