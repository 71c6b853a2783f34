// CostSamples holds the measurements of a calibration: the master's processor time per message, for
// each step and each cluster size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace meseta::planning {

// The number of tasks, offers or shapes in the long messages of a calibration.
inline constexpr std::size_t kManyItems = 10;

// A step of a calibration is a burst of messages of one kind. Its cost includes all work that the
// master does because of these messages.
enum class CostStep : std::uint8_t {
  AcceptOne,
  AcceptMany,
  Ack,
  DeclineOne,
  DeclineMany,
  Kill,
  OfferOfAll,  // One message that offers all agents. The time is divided by the number of agents.
  ReconcileOne,
  ReconcileMany,
  ReconcileAll,  // One call that reconciles all tasks. The time is divided by the number of tasks.
  RegisterEmpty,
  RegisterMany,
  RequestOne,
  RequestMany,
  RequestUnserved,  // Many frameworks each send one request, which leads to no offer.
  RequestServed,    // Many frameworks each send one request, and each receives one offer.
  Revive,
  ReviveAlone,  // A single revive call, which causes its own run of the allocator.
  Subscribe,
  Suppress,
  Teardown,
  Update,
};

// The measured times of one step in nanoseconds, keyed by the number of agents in the cluster.
using StepSamples = std::map<std::uint32_t, std::vector<double>>;
using CostSamples = std::map<CostStep, StepSamples>;

}  // namespace meseta::planning
