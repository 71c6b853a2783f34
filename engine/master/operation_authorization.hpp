// authorize_operation() checks whether a subject may apply an operation to resources. The subject
// needs the permission for these objects:
//
//     RESERVE                     The role of each reservation. Replacing a reservation also needs
//                                 the permission for UNRESERVE.
//     UNRESERVE                   The principal of each reservation.
//     CREATE, GROW and SHRINK     The role of each volume.
//     DESTROY                     The principal of each volume.
#pragma once

#include "engine/authorizer/authorizer.hpp"
#include "engine/base/result.hpp"
#include "engine/event/operation.hpp"

namespace meseta::master {

// Returns an error if the subject may not apply the operation. Launches always pass this check,
// because each task is authorized separately.
[[nodiscard]] Result<void> authorize_operation(const Authorizer& authorizer, const Subject& subject,
                                               const Operation& operation);

// Checks that an agent, as `subject`, has the permission `reserve_resources` for each role for
// which its `resources` are statically reserved.
[[nodiscard]] Result<void> authorize_static_reservations(const Authorizer& authorizer,
                                                         const Subject& subject,
                                                         const Resources& resources);

}  // namespace meseta::master
