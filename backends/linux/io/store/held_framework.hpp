// A held framework is that of a state folder, which a master knows only from a backup or an agent.
//
// It may have been handed over since, and then no scheduler is left to subscribe. So it has no
// timeout. A scheduler that does subscribe brings its own timeout back.
#pragma once

#include <vector>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

inline constexpr Duration kHeldFailoverTimeout = days(3650) + seconds(5051);

// For the records of a backup.
void hold_folder_frameworks(std::vector<Record>& records);
// A master uses the owners in this message only for frameworks that its registry lacks.
void hold_folder_frameworks(RegisterAgent& message);

}  // namespace meseta
