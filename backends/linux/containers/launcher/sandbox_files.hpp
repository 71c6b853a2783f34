// These functions write the files that a framework asks the agent to put into a task's sandbox
// (api/refill.hpp).
#pragma once

#include <string>

#include "api/command.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Atomically creates or replaces the file `name` in `sandbox`, without following any symbolic link
// that a task may have created. The file is executable, and belongs to the owner of the sandbox.
// `name` must not contain a slash.
[[nodiscard]] Result<void> write_sandbox_file(const std::string& sandbox, const std::string& name,
                                              const std::string& text);

// Writes the files that are passed as special variables of `command` into `sandbox`, and removes
// these variables from the command.
[[nodiscard]] Result<void> extract_sandbox_files(const std::string& sandbox, api::Command& command);

// Makes the new sandbox of a task without a group readable for all users in the container, where
// the sandbox is mounted. The parent folder is closed instead, to keep out the other users of the
// machine.
[[nodiscard]] Result<void> open_to_image_users(const std::string& sandbox);

}  // namespace meseta
