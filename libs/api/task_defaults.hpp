// TaskDefaults are what applies to the tasks of a framework that do not name their own.
#pragma once

#include "engine/base/text.hpp"

namespace meseta::api {

struct TaskDefaults {
  Text user;
  Text role;  // The role of the offers. Empty if the framework has several.
};

}  // namespace meseta::api
