// SimTransfers is what simulated agents do with the orders of DataMover, and the check of that.
//
// Their guards are the real ones, services/volume_guard.hpp. Orders and answers can be lost, late
// and out of order. A copy takes seconds, and breaks if the process of either agent ends. Each
// start of a task writes to its volume.
//
//   1. A task starts only on a volume that has the latest write to any copy of its data.
//   2. No two copies of the same data have tasks at once.
//   3. An instance gets other data than the one before it only if those were deleted or lost.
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
  // The process of the services must have booted. All arguments must outlive it.
  SimTransfers(World& world, const ProcessControl& processes, SimVolumes& volumes, Agenda& agenda,
               const Choices& choices, const Troubles& troubles);

  // Whether a guard lets the launch fail.
  [[nodiscard]] bool refuses(NodeId agent, const TaskInfo& task);
  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

 private:
  using Where = std::pair<SimVolumes::DiskId, std::string>;  // With the mark.
  struct Volume {
    services::VolumeGuard guard;
    std::string origin;       // The mark of the volume in which its data began.
    std::uint64_t write = 0;  // The number of the latest write in its data.
    std::uint32_t tasks = 0;
    NodeId filler;  // The process that fills it, or has failed to.
    std::uint64_t filling = 0;
    services::DataAnswer::Work work = services::DataAnswer::Work::None;
  };
  struct Data {
    std::uint64_t write = 0;
    std::string used;  // The mark of the copy that was last started on.
    std::uint32_t tasks = 0;
    std::set<std::string> marks;
  };
  // An order on its way, or the end of the work that it has begun.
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
  std::uint64_t numbers_ = 0;
  std::map<std::uint64_t, Pending> pending_;
  std::map<Where, Volume> volumes_;
  std::map<std::pair<Place, Text>, Where> users_;  // By the name of the task.
  std::map<std::string, Data> data_;               // By origin.
  std::map<std::string, std::string> origins_;     // Of the latest start, by service and index.
};

}  // namespace meseta
