// Owners holds the descriptions of the frameworks that have tasks on an agent.
//
// The agent sends these descriptions when it registers, for a master that has lost its registry.
// The agent receives them along with tasks, and keeps them only if its cluster has an id.
// Frameworks without tasks are removed from time to time.
#pragma once

#include <cstddef>
#include <map>
#include <utility>

#include "engine/base/id.hpp"
#include "engine/event/info.hpp"

namespace meseta {

class Owners {
 public:
  // Returns the framework's description, or null if it is unknown.
  [[nodiscard]] Ref<FrameworkInfo> find(FrameworkId framework) const {
    const auto found = owners_.find(framework);
    return found == owners_.end() ? Ref<FrameworkInfo>{} : found->second;
  }

  [[nodiscard]] const std::map<FrameworkId, Ref<FrameworkInfo>>& all() const { return owners_; }

  // Stores a framework's description. If the table has grown too large, also removes each other
  // framework for which `has(framework)` is false. `has` must return whether the agent still has a
  // task or an executor of that framework.
  template <class Has>
  void learn(FrameworkId framework, Ref<FrameworkInfo> info, Has has) {
    owners_.insert_or_assign(framework, std::move(info));
    if (owners_.size() < prune_at_) return;
    std::erase_if(owners_,
                  [&](const auto& known) { return known.first != framework && !has(known.first); });
    prune_at_ = 2 * owners_.size() + kIdleMax;
  }

 private:
  static constexpr std::size_t kIdleMax = 64;

  std::map<FrameworkId, Ref<FrameworkInfo>> owners_;
  // The table size at which frameworks without tasks are next removed.
  std::size_t prune_at_ = kIdleMax;
};

}  // namespace meseta
