#include "backends/sim/world_host.hpp"

#include <algorithm>
#include <functional>
#include <memory>

#include "backends/sim/sim_handover.hpp"

namespace meseta {

void WorldHost::adopt(World& world) {
  world_ = &world;
  // A world whose end time is set does not try to detect the end of the run by itself.
  world.stop_at_ = kTimeMax - Duration{1};
}

ProcessComponent WorldHost::create(Boot::Role role, std::uint32_t index) {
  if (role == Boot::Role::Scheduler) return world_->cast_.create(role, index);
  return role == Boot::Role::Master ? make_master(index) : make_agent(index);
}

void WorldHost::boot_cluster() { world_->boot_cluster(); }

void WorldHost::begin_run() {
  world_->begin_now();
  faults()->operators().allow_other_operators();
}

void WorldHost::add_fault(const FaultSpec& fault) {
  World& world = *world_;
  faults()->plan().add(fault, topology(), world.scenario(), world.now());
  if (world.handover_) return world.handover_->resume();
  const bool has_standby = world.scenario().policy.masters > 1;
  if (!has_standby || fault_kind(fault.kind).of != FaultKind::Of::Leadership) return;
  world.handover_ = std::make_shared<SimHandover>(world, agenda(), election(), network().links(),
                                                  faults()->troubles(), std::function<void()>());
}

bool WorldHost::step(Time until) {
  World& world = *world_;
  while (world.faults_ && world.series_.next() < until && world.series_.next() < next()) {
    world.series_.add(world.point());
  }
  // drive() cannot be used here. The host also advances the clock, so an event may be due at a time
  // in the past, and must then run now.
  const Time instant = std::max(next(), world.now());
  if (instant > until) return false;
  world.clock_.advance(instant);
  if (agenda().next() <= loop().next()) {
    agenda().step();
  } else {
    loop().step();
  }
  world.after_turn();
  return true;
}

void WorldHost::inspect() {
  if (world_->turns_ >= world_->next_inspection_) world_->inspect();
}

}  // namespace meseta
