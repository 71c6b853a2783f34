// WorldHost is the base of an owner that drives a World step by step, and changes it meanwhile.
//
// A hosted world starts nothing by itself and has no end. As any fault may come, its cluster has an
// id and its agents keep volumes.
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
  // Null before begin_run().
  [[nodiscard]] Faults* faults() const { return world_->faults_.get(); }

  // Starts masters and agents.
  void boot_cluster();
  // Starts the frameworks, the faults and the time of the scenario.
  void begin_run();
  // Adds a fault that begins `at` from now. After begin_run().
  void add_fault(const FaultSpec& fault);
  // Lets the next thing happen. False if that is after `until`.
  bool step(Time until);
  // When the next thing happens; kTimeMax if nothing will.
  [[nodiscard]] Time next() const { return std::min(agenda().next(), loop().next()); }
  // Shows the tables to the checkers, if enough has happened to pay for that.
  void look();

 private:
  friend class World;

  [[nodiscard]] virtual ProcessComponent make_master(std::uint32_t index) = 0;
  [[nodiscard]] virtual ProcessComponent make_agent(std::uint32_t index) = 0;

  void adopt(World& world);
  [[nodiscard]] ProcessComponent create(Boot::Role role, std::uint32_t index);

  World* world_ = nullptr;
};

}  // namespace meseta
