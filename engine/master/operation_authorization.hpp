// authorize_operation() is the check whether a subject may apply an operation to resources.
//
//     RESERVE                     needs permission for the role of each reservation; to replace a
//                                 reservation, also that of UNRESERVE
//     UNRESERVE                   for the principal of each reservation
//     CREATE, GROW and SHRINK     for the role of each volume
//     DESTROY                     for the principal of each volume
#pragma once

#include "engine/authorizer/authorizer.hpp"
#include "engine/base/result.hpp"
#include "engine/event/operation.hpp"

namespace meseta::master {

// Launches are always permitted here, as each task is authorized separately.
[[nodiscard]] Result<void> authorize_operation(const Authorizer& authorizer, const Subject& subject,
                                               const Operation& operation);

// An agent needs `reserve_resources` for each role in its own resources.
[[nodiscard]] Result<void> authorize_static_reservations(const Authorizer& authorizer,
                                                         const Subject& subject,
                                                         const Resources& resources);

}  // namespace meseta::master
