// These functions start up an init process and report its status to the agent. They serve every
// kind of container (see init_protocol.hpp).
#pragma once

#include <csignal>
#include <string>

namespace meseta::init {

// Sets up an init process, and must be its first call. It fills `signals` with the signals that the
// init waits for, blocks them, and closes the other descriptors inherited from the agent. `times`
// is true if the agent passed descriptors for the time indexes of the output. Returns false if the
// container must end with its agent and the agent has already exited.
[[nodiscard]] bool set_up_init(const char* life, bool times, sigset_t& signals);

// Writes `text` to the agent through the report pipe. It has no effect after that pipe has been
// closed.
void report(const std::string& text);

// Replaces the file at `path` atomically, and returns false on failure. For the status file, the
// agent has reserved the disk space in advance.
[[nodiscard]] bool write_file(const std::string& path, const std::string& text);

[[nodiscard]] std::string status_text(const char* word, const std::string& rest);
// Converts a `status` from waitpid(2) to a text such as `exited 0` or `signaled 9`.
[[nodiscard]] std::string end_text(int status);

// Sets up this process like set_up_init(), but for running a command in an existing container. The
// process gets SIGQUIT when the agent exits, and descriptors above `last` are closed. Returns false
// if the agent has already exited.
[[nodiscard]] bool set_up_command(int last, sigset_t& signals);

// Ends this process with the signal `number`, without a core dump. The parent then sees the same
// signal that ended the container's program.
[[noreturn]] void end_by_signal(int number);

}  // namespace meseta::init
