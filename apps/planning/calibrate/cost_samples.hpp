// CostSamples is what a calibration has measured: processor time of the master for one message, by
// step and size of the cluster.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace meseta::planning {

// The number of tasks, offers or shapes in the long messages of a calibration.
inline constexpr std::size_t kManyItems = 10;

// A step is a burst of messages of one kind, with all that the master does because of them.
enum class CostStep : std::uint8_t {
  AcceptOne,
  AcceptMany,
  Ack,
  DeclineOne,
  DeclineMany,
  Kill,
  OfferOfAll,  // One message with offers of all agents, divided by their number.
  ReconcileOne,
  ReconcileMany,
  ReconcileAll,  // One call about all tasks, divided by their number.
  RegisterEmpty,
  RegisterMany,
  RequestOne,
  RequestMany,
  RequestInVain,  // One call of each of many frameworks.
  RequestServed,  // The same, and each gets one offer.
  Revive,
  ReviveAlone,  // One call, with a run of the allocator of its own.
  Subscribe,
  Suppress,
  Teardown,
  Update,
};

// Nanoseconds, by the number of agents.
using StepSamples = std::map<std::uint32_t, std::vector<double>>;
using CostSamples = std::map<CostStep, StepSamples>;

}  // namespace meseta::planning
