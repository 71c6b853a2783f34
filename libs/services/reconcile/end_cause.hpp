// An EndCause says why a task has ended. The scheduler makes decisions only from its `kind`. Its
// `text` is only shown to users.
#pragma once

#include <cstdint>
#include <string>

#include "services/instance.hpp"

namespace meseta::services {

struct EndCause {
  enum class Kind : std::uint8_t {
    Other,
    NoDocker,     // The agent has no Docker containerizer.
    NoRoot,       // The agent cannot run the task as the user of its image.
    NoGroups,     // The agent runs a release that does not support sidecars and steps.
    NoFiles,      // A file of `uris` could not be fetched.
    NoImage,      // The image could not be pulled.
    NoLogin,      // The image registry refused the pull because a valid login was missing.
    NoShell,      // The image has no /bin/sh.
    OutOfMemory,  // The task was killed because it reached its memory limit.
  };

  Kind kind = Kind::Other;
  bool at_launch = false;  // True if the agent could not create or start the container.
  std::string text;        // A description of the cause for users.
  // For OutOfMemory: the memory limit that the task reached, or 0 if the limit is unknown.
  std::uint64_t megabytes = 0;
  // For OutOfMemory: the name of the sidecar or step that reached its limit. Empty if the main task
  // did.
  std::string companion = {};
};

[[nodiscard]] EndCause cause_of_end(const Instance& ended, const StatusUpdate& status);

// Returns true if the agent has killed the task because of its health check.
[[nodiscard]] bool failed_its_check(const StatusUpdate& status);
// Returns true if the task itself is to blame for its end, rather than its agent or an operator.
[[nodiscard]] bool is_failure(const StatusUpdate& status);
// Returns the message of the status update, shortened and prepared to be shown to users.
[[nodiscard]] std::string reason_in(const StatusUpdate& status);

}  // namespace meseta::services
