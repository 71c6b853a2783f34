// A Refill is a framework message that an agent serves itself: it replaces files in the sandbox of
// a task, and signals the task's program.
//
//     meseta refill 1 \0 TICKET \0 NAME \0 SIGNAL \0 TEXT \0 NAME \0 ...
//
// The message has the id of the task in place of that of an executor. So has the answer, which is a
// Refill with the same ticket and without files. Agents of 0.1.0 and of Mesos do not answer.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace meseta::api {

inline constexpr std::size_t kRefillBytesMax = 4U << 20U;
inline constexpr std::size_t kSandboxFilesMax = 256;  // Of one launch or refill.
// A variable with this name, followed by that of a file, and with an inline secret as its value,
// becomes that file in the sandbox before the task starts.
inline constexpr std::string_view kFileVariable = "meseta.file:";
// An agent that writes such files skips this URI. Any other fails to fetch it, and so names it.
inline constexpr const char* kFileVariableUri = "/meseta/these-files-need-a-newer-agent";
// With `true`, all users of the task's image can read the sandbox.
inline constexpr const char* kReadableSandboxLabel = "meseta.readable_sandbox";

struct Refill {
  struct File {
    std::string name;
    std::string text;
    std::string signal;  // Such as `HUP`.
  };
  std::uint64_t ticket = 0;  // An agent serves none below the latest one of the task.
  std::vector<File> files;
};

[[nodiscard]] std::string write_refill(const Refill& refill);
// Nothing if the data are another message, or exceed the limits.
[[nodiscard]] std::optional<Refill> read_refill(std::string_view data);

}  // namespace meseta::api
