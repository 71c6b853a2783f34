// VolumeChurn is a framework that creates, uses, resizes and destroys persistent volumes at random,
// so that `meseta check` can see what faults do to them. Scenarios name it as a policy.
//
// It uses few ids, so that new volumes take the places of old ones. Each volume has a container
// path of its own, by which a checker can tell them apart.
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
  [[nodiscard]] std::uint64_t below(std::uint64_t bound);
  [[nodiscard]] Text new_name();
  [[nodiscard]] Resource create(Resource disk, const Text& id, Accept& call);
  [[nodiscard]] Resource change(Resource volume, const Offer& offer, Accept& call);
  void use(const Offer& offer, Calls& calls);

  std::int64_t steps_;  // That are left.
  Duration pause_;
  Time rests_until_;
  FrameworkId framework_;
  std::uint64_t names_ = 0;
  std::uint64_t chance_ = 0;  // Comes from the times of offers, and so from the seed.
  std::map<Text, AgentId> tasks_;
};

}  // namespace meseta
