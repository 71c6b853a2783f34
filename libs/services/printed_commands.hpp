// A printed command is advice in backticks, such as `meseta down web`. The scheduler writes such
// advice without a namespace, because it also runs in state folders. The namespace is added where a
// text leaves the namespace, so that a pasted command cannot reach a service of another one.
#pragma once

#include <string>
#include <string_view>

#include "services/status.hpp"

namespace meseta::services {

// Appends `-n SPACE` to each printed command that takes a namespace and does not say yet where it
// acts. `meseta up` stays as it is, because its file says that. A command that also occurs in
// `foreign`, which is text that a user's program has written, stays too. The function adds no
// character that JSON escapes, and changes nothing if `space` is empty.
[[nodiscard]] std::string with_namespace_in_commands(std::string text, std::string_view space,
                                                     std::string_view foreign = {});

// Returns true if one of the scheduler's texts in the status has a printed command.
[[nodiscard]] bool has_printed_commands(const ServiceStatus& status);
// Adds the namespace to the scheduler's texts in the status. What instances have reported about
// their ends stays as it is, also where one of these texts quotes it.
[[nodiscard]] ServiceStatus with_namespace_in_commands(ServiceStatus status,
                                                       std::string_view space);

}  // namespace meseta::services
