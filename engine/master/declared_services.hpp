// A namespace's scheduler declares its services to the master, which uses two of their settings:
//
//     at_least     Limits preemption (preemption/agent_victims.hpp) and drains (spared_tasks.hpp).
//     keeps_room   When a task ends, its resources are offered to its own framework before the next
//                  allocation run.
//
// The framework holds such an offer until it launches the task's replacement. Preemption can
// rescind the offer only for a priority higher than that of the ended task.
//
// A new leader starts without declarations, and waits up to kDeclarationWait for them. During that
// time it makes no offers if it knows of ended tasks of a namespace that has not declared its
// services yet, and it does not let a drain stop that namespace's tasks.
#pragma once

#include <string_view>

#include "engine/event/declared_services.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

inline constexpr Duration kDeclarationWait = seconds(10);

void on(State& m, const DeclareServices& call, Slot framework, const Turn& turn);

// Returns the declared service to which the task or executor with this name belongs, or null if
// there is none.
[[nodiscard]] const DeclaredService* declared_service(const FrameworkRecord& framework,
                                                      std::string_view task);
// Returns true if the task is a running service instance on a registered agent, is not being
// killed, and passes its health check if it has one.
[[nodiscard]] bool is_healthy_instance(const State& m, Slot task);

// Sets aside the resources of a namespace's task or executor that has ended, so that they are
// offered to the same framework first. This applies only to services with `keeps_room`.
void keep_resources_of(State& m, Slot task);
void keep_resources_of(State& m, const ExecutorRecord& executor);
// Offers the resources in State::kept_resources to their frameworks. It is called after each event
// while that list is not empty.
void offer_kept_resources(State& m, const Turn& turn);

}  // namespace meseta::master
