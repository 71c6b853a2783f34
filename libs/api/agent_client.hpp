// This file builds the agent API calls with which a client runs a command in a container, and
// parses their responses. All messages are in protobuf.
#pragma once

#include "api/agent_call.hpp"

namespace meseta::api {

struct SessionCommand {
  std::vector<std::string> argv;  // The program and its arguments.
  // The user to run the command as. If empty, the parent container's user is used.
  std::string user;
  std::optional<WindowSize> terminal;
  std::string terminal_type;  // The value of the variable TERM. If empty, the default is used.
};

[[nodiscard]] std::string session_call(const ContainerPath& container,
                                       const SessionCommand& command);
[[nodiscard]] Result<ProcessIo> read_output_record(std::string_view record);

[[nodiscard]] std::string first_input_record(const ContainerPath& container);
[[nodiscard]] std::string input_record(const ProcessIo& io);

[[nodiscard]] std::string wait_call(const ContainerPath& container);
// Returns the exit status from a WAIT_CONTAINER response, in the format of waitpid(2).
[[nodiscard]] Result<int> read_exit_status(std::string_view response);

}  // namespace meseta::api
