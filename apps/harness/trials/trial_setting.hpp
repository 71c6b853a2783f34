// TrialSetting holds what the keeper process has prepared for its trial, such as the folder and the
// ports.
#pragma once

#include <cstdint>
#include <optional>

#include "harness/processes/program_starter.hpp"
#include "harness/trials/trial_board.hpp"
#include "harness/trials/trial_folder.hpp"

namespace meseta::harness {

struct TrialSetting {
  const FrameworkTrialOptions& options;
  const FrameworkTrial& trial;
  TrialBoard& board;
  const TrialFolder& folder;
  std::uint16_t port = 0;
  int output = -1;  // The file descriptor that becomes the command's stdout and stderr.
  // The value of the placeholder {port}, or 0 if the command does not use it.
  std::uint16_t own_port = 0;
  std::optional<StoreUrl> zookeeper;  // The value of the placeholder {zk}, if --zk was given.
  // Starts the real executors. Null if the scenario has none.
  const ProgramStarter* starter = nullptr;
};

}  // namespace meseta::harness
