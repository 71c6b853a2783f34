// SimTransfers simulates how agents carry out DataMover's orders to move data between volumes, and
// checks that the data stay correct.
//
// The simulated agents use the real guard code in services/volume_guard.hpp. Orders and answers can
// be lost, delayed and reordered. A copy takes up to 20 seconds, and fails if the process of either
// agent ends. Each start of a task counts as a write to its volume. These rules are checked:
//
//   1. A task starts only on a volume that has the latest write to any copy of its data.
//   2. Tasks never run on two copies of the same data at the same time.
//   3. An instance gets the same data as its predecessor, unless those data were deleted or lost.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "backends/sim/agenda.hpp"
#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/faults/process_control.hpp"
#include "backends/sim/sim_volumes.hpp"
#include "services/data/volume_guard.hpp"

namespace meseta {

class World;

class SimTransfers final : public Checker, private Agenda::Doer {
 public:
  // The scheduler process of the services must have booted. All arguments must outlive this object.
  SimTransfers(World& world, const ProcessControl& processes, SimVolumes& volumes, Agenda& agenda,
               const Choices& choices, const Troubles& troubles);

  // Returns true if the guard of the task's volume forbids the launch on this agent.
  [[nodiscard]] bool refuses(NodeId agent, const TaskInfo& task);
  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

 private:
  // The location of a volume: its disk, and its mark (see services::volume_mark()).
  using Location = std::pair<SimVolumes::DiskId, std::string>;
  struct Volume {
    services::VolumeGuard guard;
    // The mark of the original volume in which this volume's data were first created.
    std::string origin;
    std::uint64_t write = 0;  // The number of the latest write that this volume's data contain.
    std::uint32_t tasks = 0;
    // The agent process that is copying data into this volume, or that last tried to.
    NodeId filler;
    std::uint64_t filling = 0;
    services::DataAnswer::Work work = services::DataAnswer::Work::None;
  };
  struct Data {
    std::uint64_t write = 0;
    std::string used;  // The mark of the copy on which a task was last started.
    std::uint32_t tasks = 0;
    std::set<std::string> marks;
  };
  // An order that is in flight to an agent. If `ends_work` is true, the entry instead stands for
  // the completion of the copy that the order has started.
  struct Pending {
    NodeId agent;
    services::DataOrder order;
    bool ends_work = false;
  };

  void send(AgentId agent, const services::DataOrder& order);
  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void serve(NodeId agent, const services::DataOrder& order, Time now);
  void finish(NodeId agent, const services::DataOrder& order, std::uint64_t number);
  [[nodiscard]] Volume& volume_at(NodeId agent, const std::string& mark);
  [[nodiscard]] bool has_volume(NodeId agent, const std::string& mark) const;
  [[nodiscard]] NodeId node_of(std::uint32_t agent) const;
  [[nodiscard]] Duration delay();

  World& world_;
  const ProcessControl& processes_;
  SimVolumes& disks_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  const Troubles& troubles_;
  std::uint64_t last_number_ = 0;
  std::map<std::uint64_t, Pending> pending_;
  std::map<Location, Volume> volumes_;
  // The volume of each running task, by the task's place and name.
  std::map<std::pair<Place, Text>, Location> users_;
  // The state of each set of data across all its copies, keyed by Volume::origin.
  std::map<std::string, Data> data_;
  // The origin of the data on which each instance last started, keyed by service and index.
  std::map<std::string, std::string> origins_;
};

}  // namespace meseta
