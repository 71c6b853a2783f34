// These functions create and update the bindings of a service. A binding is created when an
// instance first gets an agent. See binding.hpp.
#pragma once

#include "services/state.hpp"

namespace meseta::services {

// Returns the service's binding for this index, or null if there is none.
[[nodiscard]] Binding* binding_of(Service& service, std::uint32_t index);

// Binds the instance's index to the agent on which the instance runs.
void bind(Service& service, const Instance& instance);

// Creates bindings for instances that were launched before the service had `order: stop_first`.
// Drops all bindings if the service does not need bindings any more, or has been taken down and has
// no instances left.
void reconcile_bindings(Service& service);

}  // namespace meseta::services
