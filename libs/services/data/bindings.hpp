// The bindings of a service are made when an instance first gets an agent. See binding.hpp.
#pragma once

#include "services/state.hpp"

namespace meseta::services {

// Null if it has none.
[[nodiscard]] Binding* binding_of(Service& service, std::uint32_t index);

// Binds the instance's index to its agent.
void bind(Service& service, const Instance& instance);

// Binds instances that ran before the service had its order, and drops the bindings of a service
// that has lost it or is gone.
void review_bindings(Service& service);

}  // namespace meseta::services
