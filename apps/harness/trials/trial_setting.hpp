// TrialSetting is what the keeper of a trial has prepared for it.
#pragma once

#include <cstdint>
#include <optional>

#include "harness/processes/program_starter.hpp"
#include "harness/trials/trial_board.hpp"
#include "harness/trials/trial_folder.hpp"

namespace meseta::harness {

struct TrialSetting {
  const TrialTerms& terms;
  const FrameworkTrial& trial;
  TrialBoard& board;
  const TrialFolder& folder;
  std::uint16_t port = 0;
  int output = -1;                          // Becomes stdout and stderr of the command.
  std::uint16_t own_port = 0;               // For {port}. 0: the command has none.
  std::optional<StoreUrl> zookeeper;        // For {zk}.
  const ProgramStarter* starter = nullptr;  // For real executors.
};

}  // namespace meseta::harness
