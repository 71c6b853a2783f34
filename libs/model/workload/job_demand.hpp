// JobDemand is the OfferCollector that sends a demand for one job at a time. See Terms::on_demand.
//
// It holds the resulting offers until they cover the whole job. The master therefore preempts tasks
// only for the job that starts next.
//
// If the offers still do not cover the job after no job has run for kPatience, JobDemand declines
// them and requests the next job. So the queue cannot be blocked by a job that can never fit, or by
// another framework that holds offers in the same way.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <span>

#include "model/workload/offer_collector.hpp"
#include "model/workload/requests.hpp"

namespace meseta {

class JobRunner::JobDemand final : public OfferCollector {
 public:
  explicit JobDemand(JobRunner& runner);

  [[nodiscard]] Time act(Calls& calls) override;
  void on_session() override;
  void on_offers(std::span<const Offer> offers, Calls& calls) override;
  void on_dequeued(const JobQueue::Job& job) override;

 private:
  // Returns the job to request next, or nullopt if none should be requested now. If the result can
  // change at a future time, lowers `changes` to that time.
  [[nodiscard]] std::optional<JobQueue::Job> next_job(Time& changes) const;
  void ask_for(std::optional<JobQueue::Job> job, Calls& calls);
  void ask_by_rules(Calls& calls);
  [[nodiscard]] CountedShape allowed_copies(const JobQueue::Job& job);

  std::optional<JobQueue::Job> requested_job_;
  Requests request_;  // The demand for the tasks of `requested_job_`.
  RoleDemand
      rules_demand_;  // With placement rules, the demand that was last sent for `requested_job_`.
  // The waiting jobs that are skipped because a request for them did not succeed in time.
  std::set<std::uint32_t> skipped_;
  // The time since which `requested_job_` has been requested while no job was running. kTimeMax if
  // that is not the case.
  Time idle_since_ = kTimeMax;
  // No job is requested until this time, so that other frameworks can get the declined resources.
  Time paused_until_{INT64_MIN};
};

}  // namespace meseta
