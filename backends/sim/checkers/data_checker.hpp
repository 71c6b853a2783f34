// DataChecker checks that the framework that runs the services never loses the data or the changes
// of its users:
//
//   1. No two instances run on one volume. This includes sidecars, steps, and tasks on unreachable
//      agents.
//   2. The framework destroys a volume only if a user asked for it, or no task has started on it.
//   3. An instance gets the volume of its predecessor. The exceptions are a volume that a user has
//      deleted or forgotten, that a restored registry lacks, or that was destroyed unused.
//   4. The framework's state has every change that was acknowledged since the last restore of the
//      registry.
//   5. The framework kills no instance that a restored registry lacks, until a user asks for it.
//
// VolumeChecker checks separately that a volume keeps its data as long as nobody destroys it.
#pragma once

#include <map>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class DataChecker final : public Checker {
 public:
  // `cast` must have services and must outlive this checker. `moves` is true if the scenario moves
  // data between agents. SimTransfers then checks which volume each instance gets (rule 3).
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
  NodeId node_;  // The most recent scheduler process of the framework that runs the services.
  // The instance that uses each volume, keyed by the volume's mark (see services::volume_mark()).
  std::map<std::string, Writer> writers_;
  // For each volume id, the mark of the volume on which a task was last launched.
  std::map<std::string, std::string> latest_;
};

}  // namespace meseta
