// A HandoverMark is the file `namespace` in a state folder whose services the cluster has taken
// over. Its first line is the name of the namespace, and its second line names the masters.
#pragma once

#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta::cli {

// The subfolder of a state folder that holds a copy of the state while a handover is in progress.
inline constexpr const char* kLeavingState = "/state.handover";

struct HandoverMark {
  std::string space;
  std::string masters;  // The cluster's masters, in the syntax of --master.
};

// Reads the mark in `folder`. Returns nullopt if the folder does not exist or has no mark, and an
// error if a handover is unfinished.
[[nodiscard]] Result<std::optional<HandoverMark>> read_handover_mark(const std::string& folder);
[[nodiscard]] Result<void> write_handover_mark(const std::string& folder, const HandoverMark& mark);

}  // namespace meseta::cli
