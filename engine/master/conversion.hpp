// Conversion describes how an operation such as RESERVE or CREATE changes resources.
//
//     RESERVE        cpus:2            -->  cpus(eng):2    adds or replaces reservations
//     UNRESERVE      cpus(eng):2       -->  cpus:2         removes the last reservation
//     CREATE         disk(eng):100     -->  disk(eng)[v]:100
//     DESTROY        disk(eng)[v]:100  -->  disk(eng):100
//     GROW_VOLUME    disk(eng)[v]:100, disk(eng):20  -->  disk(eng)[v]:120
//     SHRINK_VOLUME  disk(eng)[v]:120  -->  disk(eng)[v]:100, disk(eng):20
//
// Every conversion follows these rules:
//  1. `from` and `to` differ only in their reservations and volumes.
//  2. Only dynamic reservations change. Static reservations are part of the agent's configuration.
//  3. Revocable resources are never converted.
//
// The caller must check that `from` is available. An error message begins with the name of the
// invalid field.
#pragma once

#include "engine/base/result.hpp"
#include "engine/event/operation.hpp"
#include "engine/resources/capabilities.hpp"

namespace meseta::master {

struct Conversion {
  Resources from;
  Resources to;
};

// The framework or operator that requests an operation. An operator may use any role and any
// principal.
struct OperationCaller {
  bool is_operator = false;
  // The role to which the resources were offered. A new reservation must be for this role or a role
  // below it.
  Text role;
  Text principal;  // The principal that new reservations and volumes must name.
  Capabilities capabilities;
};

// The resources to which the operation is applied.
struct OperationTarget {
  // The resources that are available to the operation. If the operation names `gpus` without
  // specific cards, the cards are taken from here.
  const Resources& held;
  // The agent's total resources. A new volume must have an id that is not used in them.
  const Resources& total;
};

// Validates an operation and returns the change of resources that it makes. Returns an error for
// LAUNCH and LAUNCH_GROUP, which convert nothing.
[[nodiscard]] Result<Conversion> conversion_of(const Operation& operation,
                                               const OperationCaller& caller,
                                               const OperationTarget& target);

using Converter [[deprecated("use OperationCaller")]] = OperationCaller;
using Ground [[deprecated("use OperationTarget")]] = OperationTarget;

}  // namespace meseta::master
