// DataChecker is the check that the framework of services loses nothing that users gave it.
//
//   1. No two instances run on one volume. Sidecars and steps count, and so do unreachable agents.
//   2. It destroys a volume only if a user has asked for that, or no task has started on it.
//   3. An instance gets the volume of the one before it, unless a user has deleted or forgotten
//      that, it is not in a restored registry, or it was destroyed as no task had started on it.
//   4. The state has each change that was acknowledged since the registry was last restored.
//   5. It kills no instance that a restored registry lacks, until a user asks for that.
//
// VolumeChecker sees to it that a volume which nobody destroys keeps its data.
#pragma once

#include <map>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class DataChecker final : public Checker {
 public:
  // The cast must have services, and outlive this.
  // `moves`: data move in the scenario, so rule 3 is left to SimTransfers.
  explicit DataChecker(const ScenarioComponents& cast, bool moves = false)
      : cast_(cast), moves_(moves) {}

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  struct Writer {
    Text instance;
    std::uint32_t tasks = 0;
    bool has_written = false;
  };

  void check_receipts(Time now) const;
  void check_operation(const Operation& operation, Time now);
  void check_succession(const Resources& resources, Time now);

  const ScenarioComponents& cast_;
  bool moves_;
  NodeId node_;                                // The framework's latest process.
  std::map<std::string, Writer> writers_;      // By mark.
  std::map<std::string, std::string> latest_;  // The mark that was last launched on, by id.
};

}  // namespace meseta
