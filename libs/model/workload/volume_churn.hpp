// VolumeChurn is a framework that randomly creates, uses, resizes and destroys persistent volumes,
// so that `meseta check` can test how faults affect volumes. A scenario selects it with `policy:
// volume-churn`.
//
// It uses only a few volume ids, so that new volumes reuse the ids of old ones. Each volume has a
// unique container path, by which a checker can distinguish the volumes.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "engine/scheduler/policy.hpp"
#include "model/workload/parameters.hpp"

namespace meseta {

class VolumeChurn final : public SchedulerPolicy {
 public:
  static constexpr std::string_view kName = "volume-churn";

  explicit VolumeChurn(Parameters& given);

  void subscribed(FrameworkId framework, Time, Calls&) override { framework_ = framework; }
  void offered(std::span<const Offer> offers, Time now, Calls& calls) override;
  void update(const StatusUpdate& status, Time now, Calls& calls) override;
  void refused(const Text&, Time, Calls&) override { tasks_.clear(); }
  [[nodiscard]] std::vector<Reconcile::Claim> claims() const override;

 private:
  [[nodiscard]] std::uint64_t random_below(std::uint64_t bound);
  [[nodiscard]] Text new_name();
  [[nodiscard]] Resource create(Resource disk, const Text& id, Accept& call);
  [[nodiscard]] Resource change(Resource volume, const Offer& offer, Accept& call);
  void use(const Offer& offer, Calls& calls);

  std::int64_t steps_;  // The number of remaining steps. Each step uses one offer.
  Duration pause_;
  Time paused_until_;
  FrameworkId framework_;
  std::uint64_t names_ = 0;
  // The state of the random generator. It is mixed from the arrival times of offers, so it depends
  // on the run's seed.
  std::uint64_t random_state_ = 0;
  std::map<Text, AgentId> tasks_;
};

}  // namespace meseta
