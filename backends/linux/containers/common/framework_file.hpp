// keep_framework() is how an agent remembers the frameworks whose sandboxes it has, for its pages.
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

// There must be a sandbox at `place`. A longer description than kFrameworkBytesMax is not kept.
void keep_framework(const SandboxPlace& place, const std::string& description);

}  // namespace meseta
