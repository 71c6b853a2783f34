// VolumeChecker checks that persistent volumes keep their data:
//
//   1. A volume counts as acknowledged when its agent reports it as the result of an operation, or
//      launches a task on it. From then on the volume keeps its data and is listed in each
//      registration of its agent, until a master forwards a framework's DESTROY operation or a
//      fault erases the disk.
//   2. A task gets the data that were created for its volume, and they stay while the task runs.
//   3. No two tasks use a volume at the same time, unless the volume is shared.
//
// Volumes with the same id are distinguished by their container paths. The checker also simulates
// the tasks' writes, by marking a volume's folder as written when a task is launched on it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/sim_volumes.hpp"

namespace meseta {

class VolumeChecker final : public Checker {
 public:
  explicit VolumeChecker(SimVolumes& volumes) : volumes_(volumes) {}

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  [[nodiscard]] EventFilter watched() const override;

 private:
  // Identifies a volume by its folder and its container path.
  using Name = std::pair<std::string, Text>;

  [[nodiscard]] static std::set<Name> names_in(const Resources& resources);
  // Returns the acknowledged volumes on the agent's disk, which must all still exist.
  [[nodiscard]] const std::set<Name>& acknowledged(NodeId agent);
  [[nodiscard]] bool has_data(NodeId agent, const Name& volume) const;
  void acknowledge(NodeId agent, const OperationStatus& status, Time now);
  void check_registration(NodeId agent, const RegisterAgent& message, Time now);
  void check_removal(NodeId agent, const Resources& removed, Time now);

  SimVolumes& volumes_;
  std::map<SimVolumes::DiskId, std::set<Name>> acknowledged_;
  // The volumes that a framework has asked to destroy. Such a request can still be refused or lost.
  std::set<Name> destroy_requested_;
  // The volumes whose DESTROY operation a master has forwarded to the agent.
  std::set<Name> destroy_sent_;
  // The number of tasks that use each volume, keyed by place and folder.
  std::map<std::pair<Place, std::string>, std::uint32_t> users_;
};

}  // namespace meseta
