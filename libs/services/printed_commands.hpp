// A printed command is a command that a message suggests in backticks, such as `meseta down web`.
// The scheduler writes these commands without a namespace, because it also runs in state folders.
// The functions here add the namespace before a message is shown, so that a pasted command cannot
// affect a service in another namespace.
#pragma once

#include <string>
#include <string_view>

#include "services/status.hpp"

namespace meseta::services {

// Appends `-n SPACE` to each command in backticks in `text` that accepts a namespace and does not
// already say where it acts. `meseta up` is left unchanged, because its file names the namespace. A
// command is also left unchanged if it occurs in `foreign`, which is text that a user's program has
// written. The function adds no character that JSON must escape, and changes nothing if `space` is
// empty.
[[nodiscard]] std::string with_namespace_in_commands(std::string text, std::string_view space,
                                                     std::string_view foreign = {});

// Returns true if a message that the scheduler wrote into the status suggests a `meseta` command in
// backticks.
[[nodiscard]] bool has_printed_commands(const ServiceStatus& status);
// Adds `-n SPACE` to the commands that the scheduler's messages in the status suggest. Text that
// instances have reported about their own ends is left unchanged, even where a message of the
// scheduler quotes it.
[[nodiscard]] ServiceStatus with_namespace_in_commands(ServiceStatus status,
                                                       std::string_view space);

}  // namespace meseta::services
