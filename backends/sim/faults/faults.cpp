#include "backends/sim/faults/faults.hpp"

#include "backends/sim/sim_cast.hpp"
#include "backends/sim/sim_election.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "backends/sim/sim_network.hpp"
#include "backends/sim/sim_store.hpp"

namespace meseta {

Faults::Faults(const World& world, const Scenario& scenario, Time start)
    : network_(world.hands, world.network, world.election),
      processes_(world.hands),
      clocks_(world.hands, world.loop, world.clock, processes_),
      disks_(world.hands, world.store, processes_),
      tasks_(world.hands, world.launcher),
      operators_(world.hands, world.loop, world.agenda, world.cast, scenario.policy),
      identities_(world.hands, world.cast, world.store, world.checkers, processes_, operators_),
      leadership_(world.hands, world.cast, world.network.links(), network_, world.store,
                  world.checkers),
      plan_(world.agenda, world.hands, troubles_,
            {&processes_, &network_, &clocks_, &disks_, &tasks_, nullptr, &operators_, &identities_,
             &leadership_},
            world.cast.topology(), scenario, start) {
  world.network.suffer(troubles_);
  world.store.suffer(troubles_);
  world.launcher.suffer(troubles_);
  world.election.suffer(troubles_);
  world.election.load_with([this](Epoch epoch) { return leadership_.load_registry(epoch); });
}

}  // namespace meseta
