// A held framework is the framework of a state folder (services whose scheduler runs outside the
// master) that a master knows only from a backup or from an agent's registration.
//
// The folder's services may since have been handed over to a namespace, and then no scheduler is
// left to subscribe. So the framework gets a failover timeout that is practically infinite. If a
// scheduler does subscribe, its own timeout applies again.
#pragma once

#include <vector>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

inline constexpr Duration kHeldFailoverTimeout = days(3650) + seconds(5051);

// Gives each framework of a state folder in `records`, the records of a backup, the failover
// timeout kHeldFailoverTimeout.
void hold_folder_frameworks(std::vector<Record>& records);
// Gives each framework of a state folder in an agent's registration the failover timeout
// kHeldFailoverTimeout. A master uses the framework descriptions in this message only for
// frameworks that are not in its registry.
void hold_folder_frameworks(RegisterAgent& message);

}  // namespace meseta
