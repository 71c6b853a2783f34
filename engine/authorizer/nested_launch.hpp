// NestedLaunch describes a request to launch a container inside another container, such as a
// command in a task's container.
#pragma once

#include <optional>

#include "engine/authorizer/authorizer.hpp"

namespace meseta {

struct NestedLaunch {
  Text container;    // The id of the outermost parent container.
  Text parent_user;  // The user of the direct parent container.
  // The user that runs the command, or nullopt if the request does not specify a user.
  std::optional<Text> command_user;
  bool session = false;  // True if the container ends when the client disconnects.
};

// Returns true if the subject may launch under the parent container's user and, if the command has
// a user, also as that user.
[[nodiscard]] bool permits(const Authorizer& authorizer, const Subject& subject,
                           const NestedLaunch& launch);

}  // namespace meseta
