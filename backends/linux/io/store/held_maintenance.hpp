// hold_maintenance() suspends the agent drains and the down machines that are recorded in a backup.
//
// An operator may have cancelled them after the backup was made, and restoring them would then kill
// tasks that should keep running. So a drain becomes a deactivation, and a machine that was down is
// only scheduled for maintenance.
#pragma once

#include <string>
#include <vector>

#include "engine/event/records.hpp"

namespace meseta {

struct HeldMaintenance {
  std::vector<std::string> drains;  // The hostnames of the agents whose drains were suspended.
  // The hostnames or IP addresses of the machines that were down.
  std::vector<std::string> machines;
};

HeldMaintenance hold_maintenance(std::vector<Record>& records);

}  // namespace meseta
