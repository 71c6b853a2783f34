// Sandboxes are the folders in which tasks run.
//
//     WORK/slaves/AGENT/frameworks/FRAMEWORK/executors/EXECUTOR/runs/RUN
//                                                                   /latest   a link to the newest
//
// The timestamps of a task's output are stored next to its sandbox, in files such as
// `RUN.stdout_times` (output_times.hpp).
//
// A task with a command is its own executor, unless it is in a task group. The sandbox of a task in
// a group is inside the executor's sandbox, where Mesos clients expect it:
//
//     .../runs/RUN/containers/RUN           the task's sandbox
//                 /tasks/TASK               a link to the task's sandbox
//                 /sandbox                  the working folder of the tasks that share a sandbox
//
// A standalone container has no framework. Its sandbox is WORK/containers/ID/runs/RUN.
//
// The names in these paths are chosen by clients, so they are percent-encoded. RUN is the id of the
// container, which is unique across all machines.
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

struct SandboxLocation {
  std::string work;
  std::string agent;
  std::string framework;
  std::string executor;
};

class SecretResolver;

// SandboxOptions are the agent's settings for the files of tasks: output, fetched files, images and
// secrets.
struct SandboxOptions {
  // The maximum sizes of a task's `stdout` and `stderr`, in bytes. See long_output.hpp.
  std::int64_t stdout_bytes_max = std::int64_t{1} << 30;
  std::int64_t stderr_bytes_max = std::int64_t{1} << 30;
  // The folder in which fetched files are cached for later tasks. If empty, the cache is in the
  // agent's folder.
  std::string fetch_cache;
  // The maximum size of each user's fetch cache, in bytes. If 0, no files are cached.
  std::int64_t fetch_cache_bytes_max = std::int64_t{2} << 30;
  // The folder that stores the layers of pulled images. If empty, the store is in the agent's
  // folder.
  std::string image_store;
  // The part of the disk that is kept free by removing unused image layers, in thousandths (0 to
  // 1,000).
  std::int64_t headroom_milli = 100;
  // Looks up the secrets that tasks refer to by name. If null, such references are refused.
  std::shared_ptr<const SecretResolver> secret_resolver;
  // The tmpfs folder in which the secret files of containers are created. See SecretFiles.
  std::string secrets_tmpfs = "/dev/shm";
  // The folder from which `secret_resolver` reads secrets, or empty if it uses no folder.
  std::string secrets_folder;
  // The folder of the Hadoop installation. If empty, HADOOP_HOME is used, and without that variable
  // `hadoop` is searched for in PATH.
  std::string hadoop_home;
  // Environment variables for all tasks and executors, each as `NAME=VALUE`.
  std::vector<std::string> variables = {};
  // The absolute path of the folder against which relative URIs are resolved. If empty, relative
  // URIs are refused.
  std::string frameworks_home = {};
  // The path of the socket at which the agent serves executors. If empty, there is no such socket.
  std::string executor_socket = {};
};

// Returns the location of the sandboxes for the task in `run`. `work` is the folder of the agent
// that runs the task.
[[nodiscard]] SandboxLocation sandbox_location(const std::string& work, const RunTask& run);

// Creates an empty sandbox and returns its path. The sandbox belongs to `owner`, or to the user of
// this process if `owner` is nullopt. `container` is the id of the sandbox's container. If it is
// empty, a new id is generated.
[[nodiscard]] Result<std::string> make_sandbox(const SandboxLocation& place,
                                               const std::optional<Owner>& owner,
                                               const std::string& container = {});

// Returns the path for a new sandbox, without creating the folder.
[[nodiscard]] std::string new_sandbox_path(const SandboxLocation& place);

// The names of the reserved folders in the sandbox of a task group's executor. The folders of
// volumes that the group's tasks share are created next to them.
inline constexpr const char* kMemberSandboxes = "containers";
inline constexpr const char* kMemberLinks = "tasks";
inline constexpr const char* kSharedSandbox = "sandbox";

// Creates the sandbox for a task of a task group inside the executor's sandbox `executor`, and
// returns its path. The executor's sandbox is created if it is missing. Several threads may call
// this function at the same time.
[[nodiscard]] Result<std::string> make_member_sandbox(const std::string& executor,
                                                      const std::string& task,
                                                      const std::optional<Owner>& owner,
                                                      const std::string& container = {});
// Creates the folder at `path` that the tasks of a group share as their sandbox, unless it exists.
// Every user who can traverse the executor's sandbox can write to the folder.
[[nodiscard]] Result<void> make_shared_sandbox(const std::string& path,
                                               const std::optional<Owner>& owner);
// Removes the links in the executor's sandbox `executor` that point to task sandboxes that have
// been removed.
void remove_dead_links(const std::string& executor);
// Returns the id of the container that has the sandbox at the path `sandbox`.
[[nodiscard]] std::string container_name(const std::string& sandbox);
// Returns the path of the executor's sandbox that contains `sandbox`. Returns an empty string if
// `sandbox` does not belong to a task of a task group.
[[nodiscard]] std::string executor_sandbox(const std::string& sandbox);

// Returns the folder below `cache` that caches the fetched files of `owner`'s tasks, and creates it
// if it is missing. The code that uses the folder must check that no other user can write to it.
[[nodiscard]] std::string fetch_cache_of(const std::optional<Owner>& owner,
                                         const std::string& cache);

}  // namespace meseta
