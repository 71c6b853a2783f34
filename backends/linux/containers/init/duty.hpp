// Start-up and status reports of an init, for any kind of container (see init_protocol.hpp).
#pragma once

#include <csignal>
#include <string>

namespace meseta::init {

// The first thing that an init does. Blocks `signals`, which it waits for from now on, and keeps
// none of the agent's files open. False: the container should have ended with its agent, which is
// gone. `times`: the agent has opened the indexes of the output.
[[nodiscard]] bool begin_duty(const char* life, bool times, sigset_t& signals);

// To the agent, as long as the report pipe is open.
void report(const std::string& text);

// The file is written as a whole, or stays as it was. For the status the agent has reserved room.
[[nodiscard]] bool write_file(const std::string& path, const std::string& text);

[[nodiscard]] std::string status_text(const char* word, const std::string& rest);
// `status`: as from waitpid(2).
[[nodiscard]] std::string end_text(int status);

// As begin_duty(), for a command in a container that runs already. It ends with the agent, and
// keeps the descriptors up to `last`. False: the agent has ended.
[[nodiscard]] bool begin_command(int last, sigset_t& signals);

// Ends this process with the signal that has ended its program, but without a core dump.
[[noreturn]] void end_by_signal(int number);

}  // namespace meseta::init
