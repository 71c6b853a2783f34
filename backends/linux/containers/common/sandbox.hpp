// Sandboxes are the folders in which tasks run.
//
//     WORK/slaves/AGENT/frameworks/FRAMEWORK/executors/EXECUTOR/runs/RUN
//                                                                   /latest   a link to the newest
//
// Beside each sandbox are the times of its output, such as `RUN.stdout_times` (output_times.hpp).
//
// A task with a command is its own executor, unless it is in a group. Then its sandbox is inside
// that of its executor, where clients of Mesos expect it:
//
//     .../runs/RUN/containers/RUN
//                 /tasks/TASK               a link to it
//                 /sandbox                  where those tasks work that share their sandbox
//
// That of a standalone container, which has no framework, is WORK/containers/ID/runs/RUN.
//
// Names come from outside and are percent-encoded. RUN is the id of the container, which is unique
// on all computers.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/io/os/owner.hpp"
#include "engine/base/result.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

inline constexpr const char* kStandaloneSandboxes = "containers";

struct SandboxPlace {
  std::string work;
  std::string agent;
  std::string framework;
  std::string executor;
};

class SecretResolver;

// Limits of what is kept for tasks.
struct SandboxOptions {
  // Largest size of each file, in bytes: see long_output.hpp.
  std::int64_t stdout_bytes_max = std::int64_t{1} << 30;
  std::int64_t stderr_bytes_max = std::int64_t{1} << 30;
  // Folder of fetched files that are kept for later tasks; empty: in the agent's folder.
  std::string fetch_cache;
  // For each user; 0: no files are kept.
  std::int64_t fetch_cache_bytes_max = std::int64_t{2} << 30;
  // Folder of the layers of pulled images; empty: in the agent's folder.
  std::string image_store;
  // Part of the disk to keep free of layers that no container uses, 0 to 1,000.
  std::int64_t headroom_milli = 100;
  std::shared_ptr<const SecretResolver> secret_resolver;  // Null: references are refused.
  std::string secrets_tmpfs = "/dev/shm";                 // See SecretFiles.
  std::string secrets_folder;  // That of `secret_resolver`; empty: it has none.
  std::string hadoop_home;     // Empty: HADOOP_HOME, or else the PATH finds `hadoop`.
  // Environment variables for all tasks and executors, each as `NAME=VALUE`.
  std::vector<std::string> variables = {};
  // The absolute path of the folder in which relative URIs start. If empty, they are refused.
  std::string frameworks_home = {};
  // The path of the socket at which the agent serves executors. If empty, there is no such socket.
  std::string executor_socket = {};
};

// `work`: folder of the agent that runs the task.
[[nodiscard]] SandboxPlace sandbox_place(const std::string& work, const RunTask& run);

// Makes an empty sandbox that belongs to `owner`; nullopt: to the user of this process.
// `container`: the id of its container; empty: a new one.
[[nodiscard]] Result<std::string> make_sandbox(const SandboxPlace& place,
                                               const std::optional<Owner>& owner,
                                               const std::string& container = {});

// A path for a new sandbox, which does not exist yet.
[[nodiscard]] std::string new_sandbox_path(const SandboxPlace& place);

// Folders in the sandbox of a group's executor, beside those that its tasks share.
inline constexpr const char* kMemberSandboxes = "containers";
inline constexpr const char* kMemberLinks = "tasks";
inline constexpr const char* kSharedSandbox = "sandbox";

// Makes the sandbox of a task of a group inside that of its executor, which is made if it is
// missing. Several threads may do so at once.
[[nodiscard]] Result<std::string> make_member_sandbox(const std::string& executor,
                                                      const std::string& task,
                                                      const std::optional<Owner>& owner,
                                                      const std::string& container = {});
// Makes it if it is missing. All users that can pass the executor's sandbox can write there.
[[nodiscard]] Result<void> make_shared_sandbox(const std::string& path,
                                               const std::optional<Owner>& owner);
// Removes links to tasks of a group whose sandboxes have been removed.
void remove_dead_links(const std::string& executor);
// The id of the container whose sandbox this is.
[[nodiscard]] std::string container_name(const std::string& sandbox);
// The sandbox of its executor; empty: `sandbox` is not that of a task of a group.
[[nodiscard]] std::string executor_sandbox(const std::string& sandbox);

// The folder below `cache` for files fetched for the tasks of `owner`, made if it is missing. Its
// user has to check that no other user can write there.
[[nodiscard]] std::string fetch_cache_of(const std::optional<Owner>& owner,
                                         const std::string& cache);

}  // namespace meseta
