// An EndCause says why a task has ended. The scheduler decides by its kind, and only shows its
// text.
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
    NoGroups,     // The agent is of a release without sidecars and steps.
    NoFiles,      // A file of `uris` could not be fetched.
    NoImage,      // The image could not be pulled.
    NoLogin,      // The registry has refused the pull for lack of a login.
    NoShell,      // The image has no /bin/sh.
    OutOfMemory,  // The task was killed at its limit.
  };

  Kind kind = Kind::Other;
  bool at_launch = false;       // True if the agent could not make or start the container.
  std::string text;             // For users.
  std::uint64_t megabytes = 0;  // The limit for OutOfMemory. 0: it is unknown.
  std::string companion = {};   // The sidecar or step that had that limit. Empty: the main task.
};

[[nodiscard]] EndCause cause_of_end(const Instance& ended, const StatusUpdate& status);

// Returns true if the agent has killed the task because of its health check.
[[nodiscard]] bool failed_its_check(const StatusUpdate& status);
// Returns true if the task is to blame for its end, and not its agent or an operator.
[[nodiscard]] bool is_failure(const StatusUpdate& status);
// Returns the message of the status, in the length and the form in which users see it.
[[nodiscard]] std::string reason_in(const StatusUpdate& status);

}  // namespace meseta::services
