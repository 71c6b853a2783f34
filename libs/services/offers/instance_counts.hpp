// InstanceCounts holds the number of one service's instances on each host and in each place, such
// as a zone.
#pragma once

#include <map>
#include <string>

#include "engine/base/lookup.hpp"
#include "placement/spread_counts.hpp"
#include "services/offers/name_hash.hpp"
#include "services/offers/service_rules.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

struct InstanceCounts {
  struct Places {
    std::map<std::string, std::uint32_t> numbers;
    Lookup<std::string, std::uint32_t, NameHash> known;  // A hash index of `numbers`.
    placement::SpreadCounts staying;
    // The number of all instances, including the instances that are being replaced.
    placement::SpreadCounts all;

    std::uint32_t number(const std::string& name) {
      const auto [number, is_new] = known.insert(name, static_cast<std::uint32_t>(known.size()));
      if (is_new) numbers.emplace(name, *number);
      return *number;
    }
    void add(std::uint32_t place, bool is_kept) {
      if (is_kept) staying.count(place, 1);
      all.count(place, 1);
    }
  };

  explicit InstanceCounts(const Service& service) {
    for (const DataVolume& volume : service.volumes) {
      if (volume.index >= service.terms.instances) continue;
      places.add(places.number(volume.place), true);
      hosts.add(hosts.number(volume.hostname), true);
    }
    for (const Binding& binding : service.bindings) {
      if (binding.index >= service.terms.instances) continue;
      places.add(places.number(binding.place), true);
      hosts.add(hosts.number(binding.hostname), true);
    }
    const bool has_own_places = service.has_data() || service.has_bindings();
    for (const Instance& instance : service.instances) {
      if (instance.is_lost() || has_own_places) continue;
      const bool acceptable = is_acceptable(service, instance);
      if (acceptable && !instance.stop_request.is_urgent()) ++serving;
      const bool is_kept = acceptable && instance.stop_request.reason == StopReason::None;
      places.add(places.number(instance.place), is_kept);
      hosts.add(hosts.number(instance.hostname), is_kept);
    }
  }

  [[nodiscard]] bool is_full(const TaskSpec& task, std::uint32_t place) const {
    return !places.all.allows(spread_of(task), {.place = place});
  }

  // Returns true if, after `more` further launches, the next instance would only replace an
  // instance that is still serving.
  [[nodiscard]] bool only_moves(const Service& service, std::size_t more) const {
    return !service.terms.job && serving + more >= service.terms.instances + service.canaries();
  }

  Places places;
  Places hosts;
  std::size_t serving = 0;
};

}  // namespace meseta::services
