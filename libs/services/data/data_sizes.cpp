// This file has the part of DataPlanner that sets the sizes of the volumes.
#include <algorithm>

#include "services/data/data_planner.hpp"

namespace meseta::services {

std::vector<std::uint32_t> DataPlanner::named_sizes() const {
  std::vector<std::uint32_t> sizes(specs_.size());
  for (std::size_t i = 0; i < specs_.size(); ++i) {
    if (specs_[i].task.data.empty() || specs_[i].keeps_size) continue;
    std::string owner;
    for (const DataUse& use : uses_) {
      if (use.service == i && use.found && (owner.empty() || use.found->owner == specs_[i].name))
        owner = use.found->owner;
    }
    if (const auto found = index_.find(owner); found != index_.end())
      sizes[found->second] = std::max(sizes[found->second], specs_[i].task.data.megabytes);
  }
  return sizes;
}

std::uint64_t DataPlanner::size_of_sources(const std::string& owner) const {
  std::map<std::string, std::uint32_t> sizes;
  for (const DataUse& use : uses_) {
    if (use.found && use.found->owner == owner)
      sizes[use.found->folder] = std::max(sizes[use.found->folder], use.volume.megabytes);
  }
  std::uint64_t sum = 0;
  bool has_others = false;
  for (const auto& [folder, megabytes] : sizes) {
    sum += megabytes;
    has_others = has_others || megabytes == 0;
  }
  return sum == 0 ? 0 : sum + (has_others ? kDefaultMegabytes : 0);
}

void DataPlanner::write_size(ServiceSpec& spec, std::uint32_t named) {
  if (spec.task.data.empty()) return;
  const Service* const holder = holder_for(spec.name);
  const std::uint32_t present = holder == nullptr ? 0 : holder->target.task.data.megabytes;
  const auto summed =
      static_cast<std::uint32_t>(std::min<std::uint64_t>(size_of_sources(spec.name), UINT32_MAX));
  if (named == 0 && summed != 0 && summed < present)
    note(spec.name, "its volume stays at " + std::to_string(present) + " MB, as it cannot shrink");
  if (const std::uint32_t size = named != 0 ? named : std::max(summed, present); size != 0)
    spec.task.data.megabytes = size;
}

}  // namespace meseta::services
