// SimVolumes is the data of persistent volumes on the simulated disks of agents.
//
// A request takes milliseconds, and some removals take a minute. The faults of disks delay it or
// make it fail. If its process ends first, it has had all of its effect or none.
#pragma once

#include <map>
#include <string>

#include "backends/sim/agenda.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/sim_clock.hpp"
#include "engine/base/choices.hpp"
#include "engine/loop/loop.hpp"
#include "engine/ports/volume_store.hpp"

namespace meseta {

class SimVolumes final : public VolumeStore, private Agenda::Doer {
 public:
  struct Folder {
    Text made_for;  // The container path of the volume.
    bool written = false;
  };
  using Folders = std::map<std::string, Folder>;  // By folder_of().
  using DiskId = std::uint32_t;                   // An erased disk is a new one.

  SimVolumes(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices)
      : loop_(loop),
        clock_(clock),
        agenda_(agenda),
        doer_(agenda.enroll(*this)),
        choices_(choices) {}

  void change(NodeId agent, const ApplyOperation& request) override;

  void suffer(const Troubles& troubles) { troubles_ = &troubles; }
  void join(NodeId agent, Place place);
  void reformat(Place place);

  // 0 for the disk of another cluster, of whose volumes nothing is known.
  [[nodiscard]] DiskId disk_of(NodeId agent) const { return agents_.at(agent).disk; }
  [[nodiscard]] Place place_of(NodeId agent) const { return agents_.at(agent).place; }
  [[nodiscard]] Folders& folders(DiskId disk) { return folders_[disk]; }
  [[nodiscard]] static std::string folder_of(const Resource& volume);

 private:
  struct Seat {
    Place place;
    DiskId disk = 0;
  };
  struct Request {
    NodeId agent;
    ApplyOperation wanted;
    Time answered;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  // Returns why it has failed, or nothing.
  [[nodiscard]] Text carry_out(const Request& request, std::uint64_t number);

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  const Troubles* troubles_ = &Troubles::none();
  std::map<NodeId, Seat> agents_;
  std::map<Place, DiskId> disks_;
  std::map<DiskId, Folders> folders_;
  std::map<std::uint64_t, Request> requests_;
  std::uint64_t numbers_ = 0;
};

}  // namespace meseta
