// A Refill is a framework message that the agent handles itself, instead of passing it to an
// executor. The agent replaces files in a task's sandbox and sends a signal to the task's program.
// The format is:
//
//     meseta refill 1 \0 TICKET \0 NAME \0 SIGNAL \0 TEXT \0 NAME \0 ...
//
// The message carries the task id in place of an executor id, and so does the answer. The answer is
// a Refill with the same ticket and no files. Agents of Meseta 0.1.0 and of Mesos do not answer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace meseta::api {

inline constexpr std::size_t kRefillBytesMax = 4U << 20U;
// The maximum number of files in one launch or refill.
inline constexpr std::size_t kSandboxFilesMax = 256;
// The prefix of environment variables that carry files. The rest of the variable's name is the file
// name, and its value is an inline secret with the content. The agent writes the file into the
// sandbox before the task starts.
inline constexpr std::string_view kFileVariable = "meseta.file:";
// A fake URI for tasks that use kFileVariable. An agent that supports such files skips the URI. An
// older agent fails to fetch the URI and shows it in the error.
inline constexpr const char* kFileVariableUri = "/meseta/these-files-need-a-newer-agent";
// If this label is `true`, all users in the task's image can read the sandbox.
inline constexpr const char* kReadableSandboxLabel = "meseta.readable_sandbox";

struct Refill {
  struct File {
    std::string name;
    std::string text;
    std::string signal;  // The name of the signal to send, such as `HUP`.
  };
  // A sequence number. The agent does not apply a refill whose ticket is lower than the latest
  // ticket for the task.
  std::uint64_t ticket = 0;
  std::vector<File> files;
};

[[nodiscard]] std::string write_refill(const Refill& refill);
// Parses a refill message. Returns std::nullopt if `data` is a different message or exceeds the
// size limits.
[[nodiscard]] std::optional<Refill> read_refill(std::string_view data);

}  // namespace meseta::api
