// AgentCall is an operator API call that only agents serve. The calls that agents and masters have
// in common are in daemon_call.hpp.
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

// Identifies a container: the ids of its ancestors, outermost first, followed by its own id.
using ContainerPath = std::vector<std::string>;
// Formats `path` as Mesos does, such as `parent.child`. A container id cannot contain a dot.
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
  // The reason why the agent cannot serve this call. Empty if the call is supported.
  std::string unsupported_reason;
  // The container that the call refers to. Empty if the call is not about a single container.
  ContainerPath container;
  bool legacy_nested = false;  // True if the client used one of the older *_NESTED_CONTAINER calls.
  // For a launch, the command, user, resources and container settings, in the form of a task.
  Ref<TaskInfo> launch;
  int signal = SIGKILL;
  bool show_nested = false;
  bool show_standalone = false;
};

// Parses and validates an agent call. An error message names the invalid field.
[[nodiscard]] Result<AgentCall> read_agent_call(std::string_view body, Encoding encoding);
// Returns true if `body` is an agent call, valid or not, that a master would not understand.
[[nodiscard]] bool is_only_for_agents(std::string_view body, Encoding encoding);

// One record in the stream of a container's input or output.
struct ProcessIo {
  enum class Type : std::uint8_t { Heartbeat, Stdin, Stdout, Stderr, Window };
  Type type = Type::Heartbeat;
  // The bytes that are transferred. In a Stdin record, empty data mean the end of the input.
  std::string data;
  WindowSize window;
};
inline constexpr Duration kProcessIoHeartbeat = seconds(30);

// Parses any record of an ATTACH_CONTAINER_INPUT stream except the first, which names the
// container.
[[nodiscard]] Result<ProcessIo> read_input_record(std::string_view record, Encoding encoding);
[[nodiscard]] std::string output_record(const ProcessIo& io, Encoding encoding);
[[nodiscard]] std::string wait_response(const TaskEnded& end, bool older_form, Encoding encoding);

}  // namespace meseta::api
