// The functions in this file create and remove the data of persistent volumes when the agent
// applies operations. The steps are:
//
//     CREATE    make the data --> store the total --> outcome; tasks can start
//     DESTROY   store the total and the removal --> last user ends --> remove the data
//                                                                  --> store --> outcome
//
// With this order, a crash leaves at most an empty folder, or a removal that the next agent process
// finishes. Two rules apply:
//
//   1. Data is removed only for a stored removal, never because a volume is missing from a list.
//   2. A DESTROY is never undone. If the data cannot be removed, the outcome is Failed, and the
//      VolumeStore refuses new volumes at that location.
//
// All functions require that State::volumes is not null.
#pragma once

#include "engine/agent/state.hpp"
#include "engine/agent/volume_work.hpp"

namespace meseta::agent {

// Returns true if a task or an executor on this agent uses one of the volumes. Tasks that are being
// killed count too.
[[nodiscard]] bool volumes_in_use(const State& a, const Resources& volumes);

[[nodiscard]] VolumeWork::Request begin_creation(State& a, const Resources& volumes,
                                                 const Turn& turn);
// Starts each pending removal whose record is durable and whose volumes are not in use.
void begin_removals(State& a, const Turn& turn);
// Handles the VolumeStore's answer to a request to create or remove volumes.
void on_volumes_changed(State& a, const OperationStatus& answer, const Turn& turn);
// Must be called when the newest AgentResources record has become durable. New volumes can then be
// used, and pending removals can start.
void on_volumes_stored(State& a);

}  // namespace meseta::agent
