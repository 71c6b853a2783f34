// Crowds is the number of instances of one service in each place and on each host.
#pragma once

#include <map>
#include <string>

#include "services/rollout.hpp"

namespace meseta::services {

struct Crowds {
  struct Crowd {
    std::uint32_t staying = 0;
    std::uint32_t all = 0;  // With those that are being replaced.

    void add(bool stays) {
      staying += stays ? 1 : 0;
      ++all;
    }
  };

  explicit Crowds(const Service& service) {
    for (const DataVolume& volume : service.volumes) {
      if (volume.index >= service.terms.instances) continue;
      places[volume.place].add(true);
      hosts[volume.hostname].add(true);
    }
    for (const Instance& instance : service.instances) {
      if (instance.phase == Instance::Phase::Lost || service.has_data()) continue;
      const bool acceptable = is_acceptable(service, instance);
      if (acceptable && instance.move <= Instance::Move::Maintenance) ++serving;
      const bool stays = acceptable && instance.move == Instance::Move::None;
      places[instance.place].add(stays);
      hosts[instance.hostname].add(stays);
    }
  }

  // Whether an instance after so many more would only replace one that still serves.
  [[nodiscard]] bool only_moves(const Service& service, std::size_t more) const {
    return !service.terms.job && serving + more >= service.terms.instances + service.canaries();
  }

  std::map<std::string, Crowd> places;
  std::map<std::string, Crowd> hosts;
  std::size_t serving = 0;
};

}  // namespace meseta::services
