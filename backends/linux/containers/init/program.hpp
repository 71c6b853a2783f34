// These functions run a program in a task's container, and read and write the small files that the
// init needs.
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
[[nodiscard]] std::string read_and_close(int file);
// Returns the content of the file at `path`, or an empty string if it cannot be read.
[[nodiscard]] std::string text_of(const std::string& path);
[[nodiscard]] std::vector<std::string_view> parts_of(std::string_view text, char separator);
// Writes `text` to `file` and returns the number of bytes written. If that is less than the whole
// text, errno says why.
[[nodiscard]] std::size_t write_all(int file, std::string_view text);

// Reads the plan from a container's `folder`. Returns an empty plan if there is no plan file, and
// nothing if the file is unreadable or invalid.
[[nodiscard]] std::optional<ContainerPlan> read_plan(const std::string& folder);

// Like fork(), but the child gets new namespaces. `namespaces` holds flags of clone(2), such as
// CLONE_NEWPID.
[[nodiscard]] pid_t fork_with(std::uint64_t namespaces);

// Drops privileges and replaces this process with the program `file`. A name without a slash is
// looked up in the working folder and then in $PATH. For the program of an image, $PATH is searched
// first.
[[noreturn]] void exec_program(const ContainerPlan& plan, const Ids& owner, const std::string& file,
                               char** arguments, const ErrorPipe& errors);

}  // namespace meseta::init
