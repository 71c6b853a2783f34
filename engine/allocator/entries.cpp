#include "engine/allocator/entries.hpp"

namespace meseta {

void AgentEntry::give(const Resources& resources) {
  if (free.contains(resources)) return free.subtract_saturating(resources);
  Resources beyond = resources;
  beyond.subtract_saturating(free);
  free.subtract_saturating(resources);
  missing += beyond;
}

void AgentEntry::take_back_missing(const Resources& resources) {
  Resources left = resources;
  left.subtract_saturating(missing);
  missing.subtract_saturating(resources);
  free += left;
}

}  // namespace meseta
