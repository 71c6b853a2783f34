// TurnTaker is the base class of the OfferCollectors that decide in turns. A turn is a period in
// which one framework holds its offers.
//
// The turns of frameworks with parallel jobs never overlap. So these frameworks cannot block each
// other, and other kinds of framework get the free resources between the turns:
//
//     A     |== holds ==|                       |== holds ==|
//     B                 |== holds ==|                       |== holds ==|
//
// 1. A turn lasts for Terms::gathering, or until no job waits. At the end of a turn, all free
//    resources are assumed to have been offered, so jobs may overtake earlier jobs.
// 2. A framework takes a turn only if jobs wait and something has changed since its last turn.
//
// A derived class decides what happens to offers during a turn and between turns.
#pragma once

#include "model/workload/offer_collector.hpp"

namespace meseta {

class JobRunner::TurnTaker : public OfferCollector {
 public:
  using OfferCollector::OfferCollector;

  void on_session() override { begins_ = ends_ = kTimeMax; }
  void on_queued(const JobQueue::Job& job) override;

 protected:
  // The state that take_turns() passes to on_pause() when the framework is between turns.
  struct Pause {
    bool turn_ended = false;
    bool started = false;  // True if at least one job has just started.
    bool wants_turn = false;
  };

  // Begins or ends a turn if one is due, and lets the derived class decide. The framework must be
  // subscribed. Returns the time at which it must be called again.
  [[nodiscard]] Time take_turns(Calls& calls);
  // Returns the start time of this framework's first turn at or after `from`.
  [[nodiscard]] Time next_turn(Time from) const;
  // Plans the next turn for the time `begins`, which may be in the past. take_turns() cancels a
  // future turn if the framework does not need it.
  void plan_turn(Time begins) { begins_ = begins; }
  [[nodiscard]] bool in_turn() const { return ends_ != kTimeMax; }

  // True if a job has entered the empty queue. That job is tried without waiting for a turn.
  bool first_try_ = false;

 private:
  // Starts the jobs that can start now. Returns true if any job started.
  virtual bool decide(bool turn_ends, Calls& calls) = 0;
  // After each decide(), on_turn() is called during a turn, and on_pause() is called between turns.
  // `revive` is true if the turn has just begun, or if launches have left resources unused.
  virtual void on_turn(bool revive, Calls& calls) = 0;
  // Called after decide() between turns. Returns the earliest time at which the next turn may
  // begin.
  virtual Time on_pause(Pause pause, Calls& calls) = 0;

  Time begins_ = kTimeMax;  // The start of the next turn, or kTimeMax if none is planned.
  Time ends_ = kTimeMax;    // The end of the current turn, or kTimeMax between turns.
};

}  // namespace meseta
