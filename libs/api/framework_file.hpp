// write_framework() is the description of a framework as agents of Mesos keep it in a file: the
// message FrameworkInfo.
#pragma once

#include <string>

#include "engine/event/info.hpp"

namespace meseta::api {

// Without the id. Empty: the framework has not described itself by such a message.
[[nodiscard]] std::string write_framework(const FrameworkInfo& info);
// Null: the text is no such message.
[[nodiscard]] Ref<FrameworkInfo> read_framework(const std::string& text);

}  // namespace meseta::api
