// AgentCall is a call of the operator API that only agents have. See also daemon_call.hpp.
#pragma once

#include <csignal>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/container.hpp"
#include "api/encoding.hpp"
#include "engine/event/event.hpp"

namespace meseta::api {

// The ids of a container's parents, the outermost first, and then its own.
using ContainerPath = std::vector<std::string>;
// `parent.child`, as Mesos writes it. An id has no dots.
[[nodiscard]] std::string path_text(const ContainerPath& path);

struct AgentCall {
  enum class Type : std::uint8_t {
    GetState,
    GetFrameworks,
    GetExecutors,
    GetTasks,
    GetOperations,
    GetAgent,
    GetContainers,
    GetResourceProviders,
    Launch,
    LaunchSession,
    Wait,
    Kill,
    Remove,
    AttachInput,
    AttachOutput,
    Other,
  };
  Type type = Type::Other;
  std::string unsupported;  // Why the agent cannot do it. Empty: it can.
  ContainerPath container;  // Empty: the call is not about one container.
  bool older_form = false;  // It is one of *_NESTED_CONTAINER.
  Ref<TaskInfo> launch;     // Command, user, resources and container, as if of a task.
  int signal = SIGKILL;
  bool show_nested = false;
  bool show_standalone = false;
};

// Errors name the field.
[[nodiscard]] Result<AgentCall> read_agent_call(std::string_view body, Encoding encoding);
// Whether the body is a call of an agent, valid or not, that a master would not understand.
[[nodiscard]] bool is_only_for_agents(std::string_view body, Encoding encoding);

// A record of a container's input or output.
struct ProcessIo {
  enum class Type : std::uint8_t { Heartbeat, Stdin, Stdout, Stderr, Window };
  Type type = Type::Heartbeat;
  std::string data;  // Empty input: its end.
  WindowSize window;
};
inline constexpr Duration kProcessIoHeartbeat = seconds(30);

// A record of ATTACH_CONTAINER_INPUT after the first.
[[nodiscard]] Result<ProcessIo> read_input_record(std::string_view record, Encoding encoding);
[[nodiscard]] std::string output_record(const ProcessIo& io, Encoding encoding);
[[nodiscard]] std::string wait_response(const TaskEnded& end, bool older_form, Encoding encoding);

}  // namespace meseta::api
