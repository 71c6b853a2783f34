#include "backends/sim/faults/faults.hpp"

#include "backends/sim/sim_cast.hpp"
#include "backends/sim/sim_election.hpp"
#include "backends/sim/sim_launcher.hpp"
#include "backends/sim/sim_network.hpp"
#include "backends/sim/sim_store.hpp"
#include "services/state.hpp"

namespace meseta {

namespace {

// Returns true if the task belongs to a service and its version has a container image. A task that
// belongs to no instance fetches the image of the target version, so that version counts for it.
bool has_image(const services::State* state, const Text& task) {
  const auto* const service = state == nullptr ? nullptr : state->find(services::service_of(task));
  if (service == nullptr) return false;
  const services::Version* version = &service->target;
  for (const services::Instance& instance : service->instances) {
    if (instance.task == services::instance_of(task)) version = service->version(instance.version);
  }
  return version != nullptr && !version->task.image.empty();
}

}  // namespace

Faults::Faults(const World& world, const Scenario& scenario, Time start)
    : network_(world.hands, world.network, world.election),
      processes_(world.hands),
      clocks_(world.hands, world.loop, world.clock, processes_),
      disks_(world.hands, world.store, processes_),
      tasks_(world.hands, world.launcher),
      operators_(world.hands, world.loop, world.agenda, world.cast, scenario.policy, troubles_),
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
  world.launcher.set_image_test(
      [&cast = world.cast](const TaskInfo& task) { return has_image(cast.services(), task.name); });
  world.election.suffer(troubles_);
  world.election.load_with([this](Epoch epoch) { return leadership_.load_registry(epoch); });
}

}  // namespace meseta
