// Held maintenance is what becomes of the drains and downed machines of a backup.
//
// An operator may have undone them since, and then they would kill tasks that are wanted. So a
// drain becomes a deactivation, and a machine that is down is only scheduled.
#pragma once

#include <string>
#include <vector>

#include "engine/event/records.hpp"

namespace meseta {

struct HeldMaintenance {
  std::vector<std::string> drains;    // Hostnames.
  std::vector<std::string> machines;  // Hostnames or addresses.
};

HeldMaintenance hold_maintenance(std::vector<Record>& records);

}  // namespace meseta
