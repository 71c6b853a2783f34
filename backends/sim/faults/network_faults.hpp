// NetworkFaults simulates the faults that cut links and break sessions.
#pragma once

#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_control.hpp"

namespace meseta {

class SimElection;
class SimNetwork;

class NetworkFaults final : public FaultGroup {
 public:
  NetworkFaults(const ProcessControl& control, SimNetwork& network, SimElection& election)
      : control_(control), network_(network), election_(election) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time now) override;

  // Makes the network and the election re-evaluate their connections. Call this after each change
  // in which nodes can reach or answer each other.
  void review();

 private:
  const ProcessControl& control_;
  SimNetwork& network_;
  SimElection& election_;
};

}  // namespace meseta
