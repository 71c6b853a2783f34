// OfferCollector is the interface through which a JobRunner obtains offers. It also chooses when
// the runner's queue decides which jobs start.
//
// A job needs offers from many agents at the same time, but other frameworks cannot use resources
// in held offers. So the implementation depends on what else runs in the cluster:
//
//     AllOffers             there is no other framework and no quota limit
//     OfferTurns            there are other frameworks, or a quota limit
//     SimulatedOfferTurns   there is a quota limit, and the JobStarter is OwnOffers
//     JobDemand             the jobs can preempt other tasks
//
// A collector starts jobs only through the runner's start_jobs() and start_only().
#pragma once

#include <span>
#include <vector>

#include "model/workload/job_runner.hpp"

namespace meseta {

class JobRunner::OfferCollector {
 public:
  explicit OfferCollector(JobRunner& runner) : runner_(runner) {}
  OfferCollector(const OfferCollector&) = delete;
  OfferCollector& operator=(const OfferCollector&) = delete;
  virtual ~OfferCollector() = default;

  // Called at the end of each scheduler callback. Returns the time at which it must be called
  // again.
  [[nodiscard]] virtual Time act(Calls& calls) = 0;
  // Called when a session with the master begins or ends. No offers are held at that point.
  virtual void on_session() = 0;
  // Called when offers arrive. The default implementation holds all of them.
  virtual void on_offers(std::span<const Offer> offers, Calls& calls);
  // on_queued() is called when a job enters the queue, and on_dequeued() when a job leaves it.
  virtual void on_queued(const JobQueue::Job& /*job*/) {}
  virtual void on_dequeued(const JobQueue::Job& /*job*/) {}

 protected:
  [[nodiscard]] Time now() const { return runner_.now(); }
  [[nodiscard]] const Terms& terms() const { return runner_.terms_; }
  [[nodiscard]] HeldOffers& held() const { return runner_.held_; }
  [[nodiscard]] PlacementLedger* rules() const { return runner_.classes().rules(); }
  [[nodiscard]] const JobQueue::Jobs& waiting() const { return runner_.queue_.queued(); }
  // Declines all held offers.
  void decline_all(Calls& calls);

  JobRunner& runner_;
};

}  // namespace meseta
