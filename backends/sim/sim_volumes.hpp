// SimVolumes simulates the data of persistent volumes on the disks of agents.
//
// A request takes a few milliseconds, but some removals take up to a minute. Disk faults can delay
// a request or make it fail. If the agent process ends before the request is answered, the request
// has either had its full effect or no effect.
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
    Text container_path;  // The container path of the volume for which the folder was created.
    bool written = false;
  };
  // The folders of one disk, keyed by the result of folder_of().
  using Folders = std::map<std::string, Folder>;
  using DiskId = std::uint32_t;  // Identifies a disk. A disk gets a new id when it is erased.

  SimVolumes(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices)
      : loop_(loop),
        clock_(clock),
        agenda_(agenda),
        doer_(agenda.enroll(*this)),
        choices_(choices) {}

  void change(NodeId agent, const ApplyOperation& request) override;

  void set_troubles(const Troubles& troubles) { troubles_ = &troubles; }
  void join(NodeId agent, Place place);
  void reformat(Place place);

  // Returns the id of the agent's disk. Returns 0 if the agent has a disk from another cluster,
  // whose volumes are unknown.
  [[nodiscard]] DiskId disk_of(NodeId agent) const { return agents_.at(agent).disk; }
  [[nodiscard]] Place place_of(NodeId agent) const { return agents_.at(agent).place; }
  [[nodiscard]] Folders& folders(DiskId disk) { return folders_[disk]; }
  [[nodiscard]] static std::string folder_of(const Resource& volume);

 private:
  struct AgentDisk {
    Place place;
    DiskId disk = 0;
  };
  struct Request {
    NodeId agent;
    ApplyOperation wanted;
    Time answered;
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  // Applies the request to the agent's disk. Returns an error message, or an empty text on success.
  [[nodiscard]] Text apply(const Request& request, std::uint64_t number);

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  const Troubles* troubles_ = &Troubles::none();
  std::map<NodeId, AgentDisk> agents_;
  std::map<Place, DiskId> disks_;
  std::map<DiskId, Folders> folders_;
  std::map<std::uint64_t, Request> requests_;
  std::uint64_t last_number_ = 0;
};

}  // namespace meseta
