// A HandoverMark is the file `namespace` in a state folder whose services the cluster has taken
// over. Its lines are the namespace and the masters.
#pragma once

#include <optional>
#include <string>

#include "engine/base/result.hpp"

namespace meseta::cli {

// This folder has the state from the start of a handover until its end.
inline constexpr const char* kLeavingState = "/state.handover";

struct HandoverMark {
  std::string space;
  std::string masters;  // As for --master.
};

// Nothing if the folder is missing or has no mark. An unfinished handover is an error.
[[nodiscard]] Result<std::optional<HandoverMark>> read_handover_mark(const std::string& folder);
[[nodiscard]] Result<void> write_handover_mark(const std::string& folder, const HandoverMark& mark);

}  // namespace meseta::cli
