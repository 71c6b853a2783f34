// The calls with which a client runs a command in a container, and their answers, in protobuf.
#pragma once

#include "api/agent_call.hpp"

namespace meseta::api {

struct SessionCommand {
  std::vector<std::string> words;  // The program and its arguments.
  std::string user;                // Empty: that of the parent container.
  std::optional<WindowSize> terminal;
  std::string terminal_type;  // For the variable TERM. Empty: the default.
};

[[nodiscard]] std::string session_call(const ContainerPath& container,
                                       const SessionCommand& command);
[[nodiscard]] Result<ProcessIo> read_output_record(std::string_view record);

[[nodiscard]] std::string first_input_record(const ContainerPath& container);
[[nodiscard]] std::string input_record(const ProcessIo& io);

[[nodiscard]] std::string wait_call(const ContainerPath& container);
// In the format of waitpid(2).
[[nodiscard]] Result<int> read_exit_status(std::string_view response);

}  // namespace meseta::api
