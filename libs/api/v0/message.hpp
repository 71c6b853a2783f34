// A Message is what one process sends to another in the v0 protocol. Messages are one-way and have
// no response.
#pragma once

#include <string>

namespace meseta::api::v0 {

struct Message {
  std::string name;  // The name of the protobuf type, such as `mesos.internal.KillTaskMessage`.
  std::string body;
};

}  // namespace meseta::api::v0
