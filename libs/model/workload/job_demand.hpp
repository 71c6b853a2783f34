// JobDemand is the OfferCollector that asks for one job at a time: see Terms::on_demand.
//
// It holds their offers until the job is whole. So the master preempts only for the job that starts
// next.
//
// If a job is not whole when none has run for kPatience, its offers are given back and the next job
// is asked for. So neither a job that is out of reach nor another such framework blocks it.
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
  // Lowers `changes` to the time at which the answer can be another one.
  [[nodiscard]] std::optional<JobQueue::Job> next_job(Time& changes) const;
  void ask_for(std::optional<JobQueue::Job> job, Calls& calls);
  void ask_by_rules(Calls& calls);
  [[nodiscard]] CountedShape allowed_copies(const JobQueue::Job& job);

  std::optional<JobQueue::Job> asked_;
  Requests request_;                   // For `asked_`.
  RoleDemand ruled_;                   // With placement rules: the last call for `asked_`.
  std::set<std::uint32_t> set_aside_;  // Waiting jobs that were asked for in vain.
  Time idle_since_ = kTimeMax;         // It asks for `asked_`, and no job runs.
  Time rests_until_{INT64_MIN};  // It asks for no job until then, so that others get the room.
};

}  // namespace meseta
