// Volumes is how the data of persistent volumes follow the operations on them.
//
//     CREATE    make the data --> store the total --> outcome; tasks can start
//     DESTROY   store the total and the removal --> last user ends --> remove the data
//                                                                  --> store --> outcome
//
// So a crash leaves an empty folder, or a removal that the next process finishes.
//
//   1. Data are removed only for a stored removal, never because a volume is absent from a list.
//   2. A DESTROY is never taken back. If the data stay, its outcome is Failed, and the VolumeStore
//      refuses new volumes in their place.
//
// All functions need State::volumes.
#pragma once

#include "engine/agent/state.hpp"
#include "engine/agent/volume_work.hpp"

namespace meseta::agent {

// Whether a task or an executor here has one of the volumes, also one that is being killed.
[[nodiscard]] bool volumes_in_use(const State& a, const Resources& volumes);

[[nodiscard]] VolumeWork::Request begin_creation(State& a, const Resources& volumes,
                                                 const Turn& turn);
// Begins those that are durable, and whose volumes nothing uses.
void begin_removals(State& a, const Turn& turn);
// The answer of the VolumeStore.
void on_volumes_changed(State& a, const OperationStatus& answer, const Turn& turn);
// The newest AgentResources are durable.
void on_volumes_stored(State& a);

}  // namespace meseta::agent
