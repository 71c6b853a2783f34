// WorldHost is the base class for an owner of a World that runs the world step by step and changes
// it between steps.
//
// A hosted world starts no process by itself and never ends. Because the host may add any fault
// later, the cluster always has a cluster id and its agents always simulate volumes.
#pragma once

#include "backends/sim/world.hpp"

namespace meseta {

class WorldHost {
 public:
  WorldHost() = default;
  WorldHost(const WorldHost&) = delete;
  WorldHost& operator=(const WorldHost&) = delete;
  virtual ~WorldHost() = default;

  [[nodiscard]] const World& world() const { return *world_; }
  [[nodiscard]] Loop& loop() const { return world_->loop_; }
  [[nodiscard]] SimClock& sim_clock() const { return world_->clock_; }
  [[nodiscard]] Agenda& agenda() const { return world_->agenda_; }
  [[nodiscard]] SimNetwork& network() const { return world_->network_; }
  [[nodiscard]] SimStore& store() const { return world_->store_; }
  [[nodiscard]] SimLauncher& launcher() const { return world_->launcher_; }
  [[nodiscard]] SimElection& election() const { return world_->election_; }
  [[nodiscard]] ProcessControl& processes() const { return *world_; }
  [[nodiscard]] const Topology& topology() const { return world_->cast_.topology(); }
  // Returns the world's faults, or null before begin_run() is called.
  [[nodiscard]] Faults* faults() const { return world_->faults_.get(); }

  // Starts masters and agents.
  void boot_cluster();
  // Starts the frameworks and the faults. The times in the scenario count from this call.
  void begin_run();
  // Adds a fault that begins `fault.at` after the current time. begin_run() must have been called.
  void add_fault(const FaultSpec& fault);
  // Runs the next agenda entry or event and returns true. Returns false instead if that would
  // happen after `until`.
  bool step(Time until);
  // Returns the time of the next agenda entry or event, or kTimeMax if there is none.
  [[nodiscard]] Time next() const { return std::min(agenda().next(), loop().next()); }
  // Lets the checkers inspect the components' tables. This is expensive, so it is skipped unless
  // enough steps have run since the last inspection.
  void inspect();

 private:
  friend class World;

  [[nodiscard]] virtual ProcessComponent make_master(std::uint32_t index) = 0;
  [[nodiscard]] virtual ProcessComponent make_agent(std::uint32_t index) = 0;

  void adopt(World& world);
  [[nodiscard]] ProcessComponent create(Boot::Role role, std::uint32_t index);

  World* world_ = nullptr;
};

}  // namespace meseta
