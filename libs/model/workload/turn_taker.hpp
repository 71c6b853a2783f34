// TurnTaker is the common part of the OfferCollectors that decide in turns.
//
// No two frameworks with parallel jobs have their turn at the same time. So they cannot block each
// other, and frameworks of other kinds get what is free between the turns:
//
//     A     |== holds ==|                       |== holds ==|
//     B                 |== holds ==|                       |== holds ==|
//
// 1. A turn lasts Terms::gathering, or until no job waits. At its end the picture counts as
//    complete, so jobs can pass others.
// 2. It takes a turn only if jobs wait, and something has changed since the end of its last turn.
//
// A derived class says what happens to offers in a turn, and between turns.
#pragma once

#include "model/workload/offer_collector.hpp"

namespace meseta {

class JobRunner::TurnTaker : public OfferCollector {
 public:
  using OfferCollector::OfferCollector;

  void on_session() override { begins_ = ends_ = kTimeMax; }
  void on_queued(const JobQueue::Job& job) override;

 protected:
  // What take_turns() has found, if it leaves the framework between turns.
  struct Pause {
    bool turn_ended = false;
    bool started = false;  // At least one job has started.
    bool wants_turn = false;
  };

  // Needs a subscription. Returns the time at which it must come again.
  [[nodiscard]] Time take_turns(Calls& calls);
  // The beginning of its first turn at or after `from`.
  [[nodiscard]] Time next_turn(Time from) const;
  // The turn can have begun already. take_turns() drops a later one that it does not want.
  void plan_turn(Time begins) { begins_ = begins; }
  [[nodiscard]] bool in_turn() const { return ends_ != kTimeMax; }

  bool first_try_ = false;  // A job has entered the empty queue, and need not wait for a turn.

 private:
  // Starts the jobs that can start now. Returns whether there were any.
  virtual bool decide(bool turn_ends, Calls& calls) = 0;
  // One of these follows each decide(). `revive`: the turn has begun, or launches have left room.
  virtual void on_turn(bool revive, Calls& calls) = 0;
  // Returns the earliest time for the next turn.
  virtual Time on_pause(Pause pause, Calls& calls) = 0;

  Time begins_ = kTimeMax;  // Of the next turn, if one is planned.
  Time ends_ = kTimeMax;    // kTimeMax between turns.
};

}  // namespace meseta
