// write_framework_file() stores the description of a framework next to its sandboxes. The agent's
// HTTP pages use this file to describe the frameworks whose sandboxes are still on disk.
//
//     WORK/slaves/AGENT/frameworks/FRAMEWORK/framework.info     see api/framework_file.hpp
//                                           /executors/...      see sandbox.hpp
#pragma once

#include <cstddef>
#include <string>

#include "backends/linux/containers/common/sandbox.hpp"

namespace meseta {

inline constexpr const char* kFrameworkFile = "framework.info";
inline constexpr std::size_t kFrameworkBytesMax = 16U << 10U;

// Writes `description` to the file framework.info of the framework at `place`. A sandbox must
// already exist at `place`. A description longer than kFrameworkBytesMax is not written.
void write_framework_file(const SandboxLocation& place, const std::string& description);

}  // namespace meseta
