// TaskDefaults are the user and the role that a framework's tasks get if they do not specify their
// own.
#pragma once

#include "engine/base/text.hpp"

namespace meseta::api {

struct TaskDefaults {
  Text user;
  Text role;  // The role of the framework's offers. Empty if the framework has several roles.
};

}  // namespace meseta::api
