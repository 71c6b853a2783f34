// VolumeChecker is the check that persistent volumes keep their data.
//
//   1. A volume is acknowledged when its agent reports it as the result of an operation, or
//      launches a task on it. From then on it has its data, and is in each registration of its
//      agent, until a master passes on a framework's DESTROY or a fault erases its disk.
//   2. A task gets the data that were made for its volume, and they stay while it runs.
//   3. No two tasks have a volume at the same time, unless it is shared.
//
// It tells volumes with one id apart by their container paths. It also writes for the tasks.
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
  using Name = std::pair<std::string, Text>;  // Its folder and its container path.

  [[nodiscard]] static std::set<Name> names_in(const Resources& resources);
  // Those of the agent's disk that must still be there.
  [[nodiscard]] const std::set<Name>& acknowledged(NodeId agent);
  [[nodiscard]] bool has_data(NodeId agent, const Name& volume) const;
  void acknowledge(NodeId agent, const OperationStatus& status, Time now);
  void check_registration(NodeId agent, const RegisterAgent& message, Time now);
  void check_removal(NodeId agent, const Resources& removed, Time now);

  SimVolumes& volumes_;
  std::map<SimVolumes::DiskId, std::set<Name>> acknowledged_;
  std::set<Name> unwanted_;  // A framework has asked to destroy them. That can be refused or lost.
  std::set<Name> given_up_;  // A master has passed it on.
  std::map<std::pair<Place, std::string>, std::uint32_t> users_;  // By folder.
};

}  // namespace meseta
