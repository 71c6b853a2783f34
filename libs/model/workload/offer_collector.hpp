// OfferCollector is the way in which a JobRunner gets offers, and chooses when its queue decides.
//
// A job needs the offers of many agents at once, and held offers are of no use to other frameworks.
// So the way depends on what else is in the cluster:
//
//     AllOffers       no other framework, and no quota limit
//     OfferTurns      other frameworks, or a limit
//     ImitatedTurns   a limit, and OwnOffers as its JobStarter
//     JobDemand       jobs that preempt
//
// It starts jobs only through the runner's start_jobs() and start_only().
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

  // Comes at the end of each callback. Returns the time at which it must come again.
  [[nodiscard]] virtual Time act(Calls& calls) = 0;
  // A session has begun or ended, so no offer is held.
  virtual void on_session() = 0;
  // By default it holds them all.
  virtual void on_offers(std::span<const Offer> offers, Calls& calls);
  // The job has entered the queue; it has left it.
  virtual void on_queued(const JobQueue::Job& /*job*/) {}
  virtual void on_dequeued(const JobQueue::Job& /*job*/) {}

 protected:
  [[nodiscard]] Time now() const { return runner_.now(); }
  [[nodiscard]] const Terms& terms() const { return runner_.terms_; }
  [[nodiscard]] HeldOffers& held() const { return runner_.held_; }
  [[nodiscard]] RuleBook* rules() const { return runner_.classes().rules(); }
  [[nodiscard]] const JobQueue::Jobs& waiting() const { return runner_.queue_.queued(); }
  // Declines all held offers.
  void give_back(Calls& calls);

  JobRunner& runner_;
};

}  // namespace meseta
