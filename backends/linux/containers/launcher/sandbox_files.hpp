// Sandbox files are files that a framework has the agent write for a task (api/refill.hpp).
#pragma once

#include <string>

#include "api/command.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// Replaces the file in one step, and follows no link that a task can have made. The file is
// executable, and belongs to the owner of the sandbox. `name` has no folder.
[[nodiscard]] Result<void> write_sandbox_file(const std::string& sandbox, const std::string& name,
                                              const std::string& text);

// Writes the files that are among the variables of the command, and removes these variables.
[[nodiscard]] Result<void> take_sandbox_files(const std::string& sandbox, api::Command& command);

// Lets all users of a container read the new sandbox of a single task, which is mounted there. On
// the machine, the folder above keeps them out instead.
[[nodiscard]] Result<void> open_to_image_users(const std::string& sandbox);

}  // namespace meseta
