// LeadershipFaults simulates the faults that make a master unable to do its job, and the faults of
// the masters' shared store.
#pragma once

#include <cstddef>
#include <vector>

#include "backends/sim/faults/network_faults.hpp"
#include "engine/event/records.hpp"

namespace meseta {

class Checkers;
class SimCast;
class SimStore;

class LeadershipFaults final : public FaultGroup {
 public:
  LeadershipFaults(const ProcessControl& control, const SimCast& cast, Links& links,
                   NetworkFaults& network, const SimStore& store, Checkers& checkers)
      : control_(control),
        cast_(cast),
        links_(links),
        network_(network),
        store_(store),
        checkers_(checkers) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time now) override;

  // Returns the registry records that the leader of this epoch reads, compacted if a fault has
  // asked for that. The store itself keeps all records, because restoring a backup needs them.
  [[nodiscard]] std::vector<Record> load_registry(Epoch epoch);

 private:
  void change_links(const Fault& fault, void (Links::*change)(Place, Place));

  const ProcessControl& control_;
  const SimCast& cast_;
  Links& links_;
  NetworkFaults& network_;
  const SimStore& store_;
  Checkers& checkers_;
  // The number of records at the start of the registry that new leaders read in compacted form.
  std::size_t compacted_ = 0;
};

}  // namespace meseta
