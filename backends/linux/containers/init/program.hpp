// Runs a program in a task's container.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/agent_watch.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/output.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/io/os/pointers.hpp"

namespace meseta::init {

// Reads the file to its end, and closes it.
[[nodiscard]] std::string rest_of(int file);
// Empty if the file cannot be read.
[[nodiscard]] std::string text_of(const std::string& path);
[[nodiscard]] std::vector<std::string_view> parts_of(std::string_view text, char separator);
// Returns how many bytes were written. If not all, see errno.
[[nodiscard]] std::size_t write_all(int file, std::string_view text);

// The plan in a container's folder; an empty one if there is no file. None: it cannot be read.
[[nodiscard]] std::optional<ContainerPlan> read_plan(const std::string& folder);

// fork(), with new namespaces for the child. They are flags of clone(2), such as CLONE_NEWPID.
[[nodiscard]] pid_t fork_with(std::uint64_t namespaces);

// This process becomes the program `file`. If that is a name without a slash, it is searched in the
// working folder and then in $PATH; that of an image first in $PATH.
[[noreturn]] void exec_program(const ContainerPlan& plan, const Ids& owner, const std::string& file,
                               char** arguments, const ErrorPipe& errors);

}  // namespace meseta::init
