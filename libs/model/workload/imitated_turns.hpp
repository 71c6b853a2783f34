// ImitatedTurns is the OfferCollector for OwnOffers under a quota limit: see Terms::alone.
//
// It asks once for as many tasks as the limit allows, and keeps these offers. But it starts jobs
// only when OfferTurns would hold offers:
//
// 1. In a turn.
// 2. When a job enters the empty queue.
// 3. When room is released, if it still listens: no offer has come since it last asked for some.
//    The first offer has the room of one task, and it stops listening if that is too little.
//
// If room is left after a turn, the master offers it on another agent. So turn follows turn. They
// decide nothing until the queue changes, so it sleeps through them.
#pragma once

#include <span>

#include "model/workload/own_offers.hpp"
#include "model/workload/turn_taker.hpp"

namespace meseta {

class JobRunner::ImitatedTurns final : public TurnTaker {
 public:
  // `offers` must outlive this. All tasks of the runner must be alike.
  ImitatedTurns(JobRunner& runner, OwnOffers& offers) : TurnTaker(runner), offers_(offers) {}

  [[nodiscard]] Time act(Calls& calls) override;
  void on_session() override;
  void on_offers(std::span<const Offer> offers, Calls& calls) override;

 private:
  bool decide(bool turn_ends, Calls& calls) override;
  void on_turn(bool revive, Calls& calls) override;
  Time on_pause(Pause pause, Calls& calls) override;

  void ask_for_limit(Calls& calls);
  void skip_idle_turns();
  [[nodiscard]] bool has_free_room() const;

  OwnOffers& offers_;
  Time idle_turn_ = kTimeMax;  // The start of the first turn that is skipped as idle.
  bool asked_ = false;
  bool listens_ = false;
};

}  // namespace meseta
