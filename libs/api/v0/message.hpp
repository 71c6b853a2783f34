// A Message is what one process of the v0 protocol sends to another. It has no answer.
#pragma once

#include <string>

namespace meseta::api::v0 {

struct Message {
  std::string name;  // Of its protobuf type, such as `mesos.internal.KillTaskMessage`.
  std::string body;
};

}  // namespace meseta::api::v0
