// Declared services are what a master knows of the services of a namespace.
//
//     at_least     limits preemption (preemption/agent_victims.hpp) and drains (spared_tasks.hpp)
//     keeps_room   task ends --> its resources are offered to its framework, before the next run
//
// The framework holds such an offer until it launches the successor. Preemption can rescind it only
// for a higher priority than the task had.
//
// A new leader has no declarations. For kDeclarationWait it makes no offers while it knows of ended
// tasks of a namespace that has not declared yet, and lets none of its drains end.
#pragma once

#include <string_view>

#include "engine/event/declared_services.hpp"
#include "engine/master/state.hpp"

namespace meseta::master {

inline constexpr Duration kDeclarationWait = seconds(10);

void on(State& m, const DeclareServices& call, Slot framework, const Turn& turn);

// The service of a task or of an executor. Null if it has none.
[[nodiscard]] const DeclaredService* declared_service(const FrameworkRecord& framework,
                                                      std::string_view task);
// Whether the task is an instance that serves, and is not being killed.
[[nodiscard]] bool is_healthy_instance(const State& m, Slot task);

// For a task or an executor of a namespace that has ended.
void keep_room_of(State& m, Slot task);
void keep_room_of(State& m, const ExecutorRecord& executor);
// Called after each event while there is kept room.
void offer_kept_room(State& m, const Turn& turn);

}  // namespace meseta::master
