// Names of backends/sim that were released and are deprecated.
#include "backends/sim/faults/unruly.hpp"
#include "backends/sim/world.hpp"

namespace released {

using namespace meseta;

bool use(const Unruly& framework) { return framework.claims().empty(); }

// The header of World has always had the name of what its cast() returns.
std::uint32_t agents_of(const World& world) {
  const Cast& cast = world.cast();
  return cast.count(Boot::Role::Agent);
}

bool takes_time(Loop& loop, Agenda& agenda) { return Inboxes(loop, agenda, CostSpec{}).used(); }

}  // namespace released
