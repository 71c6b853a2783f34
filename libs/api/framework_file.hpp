// This file converts a framework's description to and from the format in which Mesos agents store
// it on disk: a serialized FrameworkInfo message.
#pragma once

#include <string>

#include "engine/event/info.hpp"

namespace meseta::api {

// Returns the framework's serialized FrameworkInfo, without the framework id. Returns an empty
// string if the framework did not subscribe with a FrameworkInfo message.
[[nodiscard]] std::string write_framework(const FrameworkInfo& info);
// Parses a serialized FrameworkInfo. Returns null if `text` is not a valid one.
[[nodiscard]] Ref<FrameworkInfo> read_framework(const std::string& text);

}  // namespace meseta::api
