#include "engine/agent/volume_work.hpp"

#include <algorithm>

#include "engine/agent/inventory.hpp"
#include "engine/resources/bare.hpp"
#include "engine/resources/volume_identity.hpp"

namespace meseta::agent {

namespace {

bool is_volume_work(const OperationStatus& entry) {
  return entry.state == OperationState::Recovering || entry.state == OperationState::Unreachable;
}

}  // namespace

void VolumeWork::recover(AgentResources& record, const Resources& given) {
  Resources left = given;
  Resources kept =
      record.total.filter([](const Resource& one) { return !one.persistent_volume(); });
  const auto keep_if_it_fits = [&](const Resource& volume) {
    const Resources disk = as_given(Resources(volume));
    if (!left.contains(disk)) return set_aside.add(volume);
    left -= disk;
    kept.add(volume);
  };
  record.total.persistent_volumes().for_each(keep_if_it_fits);  // First, as tasks may use them.
  for (const OperationStatus& entry : record.outcomes) {
    if (entry.state == OperationState::Unreachable) entry.converted.for_each(keep_if_it_fits);
    if (entry.state == OperationState::Recovering) removals.push_back({entry, true});
  }
  std::erase_if(record.outcomes, is_volume_work);
  record.total = carried_over(given, kept);
}

void VolumeWork::add_to(AgentResources& record) const {
  for (const Removal& removal : removals) record.outcomes.push_back(removal.status);
  if (set_aside.empty()) return;
  record.outcomes.push_back({.state = OperationState::Unreachable, .converted = set_aside});
}

bool VolumeWork::is_changing(const Resources& volumes) const {
  const auto removes = [&](const Removal& one) {
    return share_a_volume(volumes, one.status.converted);
  };
  const auto makes = [&](const Creation& one) { return share_a_volume(volumes, one.volumes); };
  return std::any_of(removals.begin(), removals.end(), removes) ||
         std::any_of(creations.begin(), creations.end(), makes);
}

AgentResources without_outcomes(AgentResources record) {
  std::erase_if(record.outcomes, [](const OperationStatus& one) { return !is_volume_work(one); });
  return record;
}

}  // namespace meseta::agent
