// SandboxFiles are the HTTP pages that show files of sandboxes.
//
//     GET /files/read?path=/frameworks/F/executors/T/runs/latest/stdout&offset=0&length=1000
//     {"data": "...", "offset": 0}
//     GET /files/browse?path=/frameworks/F/executors/T/runs/latest      lists a folder
//     GET /files/download?path=.../latest/result.tar                    a whole file
//
// An offset counts from the first byte that the task has written. If that byte has been removed
// (long_output.hpp), the answer begins at a later offset, and says which.
//
// With `since=NANOSECONDS` it begins no earlier than the output of that time. If the file is a
// `stdout` or `stderr` that has times (output_times.hpp), the answer has them and the file's end:
//
//     {"data": "...", "offset": 0, "size": 52, "times": [[0, 1900000000000000000], [23, ...]]}
//
// A path may also begin with the `directory` of a sandbox, as the agent's state shows it. The
// sandbox of a group's executor contains those of its tasks: `runs/latest/tasks/T/stdout`. Files
// outside of sandboxes cannot be reached, and links that tasks have made are not followed.
//
// The reader must be authorized to access sandboxes of the user as which the task runs. For files
// that the tasks of a group share this means the users of all its tasks.
//
// The paths `/master/log` and `/slave/log` are the log file of a process with a master or an agent.
#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/daemon_call.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/os/output_times.hpp"
#include "engine/authorizer/action.hpp"
#include "engine/authorizer/approver.hpp"

namespace meseta {

class SandboxFiles {
 public:
  static constexpr std::size_t kEntriesMax = 10'000;       // That are listed of a folder.
  static constexpr std::size_t kEndedListedMax = 1'000;    // Sandboxes of an agent.
  static constexpr std::size_t kDownloadMax = 64U << 20U;  // Bytes.

  // Adds the work folder of an agent; see TaskFolder.
  void add(std::string work) { works_.push_back(std::move(work)); }
  [[nodiscard]] std::size_t agents() const { return works_.size(); }
  // The work folder that was added with this index.
  [[nodiscard]] const std::string& work(std::size_t agent) const { return works_.at(agent); }

  void add_master() { has_master_ = true; }
  [[nodiscard]] static bool is_log(std::string_view path) {
    return path == kMasterLog || path == kAgentLog;
  }
  // Those paths of logs that this process has.
  [[nodiscard]] std::vector<std::string> logs() const;

  [[nodiscard]] static Action action_for(std::string_view path) {
    return is_log(path) ? Action::AccessMesosLogs : Action::AccessSandboxes;
  }
  // `reader` approves the action for the path.
  [[nodiscard]] HttpResponse read(const HttpRequest& request, const Approver& reader) const;
  [[nodiscard]] HttpResponse browse(const HttpRequest& request, const Approver& reader) const;
  [[nodiscard]] HttpResponse download(const HttpRequest& request, const Approver& reader) const;

  // Whether the path is in a sandbox of a framework with one of these principals.
  [[nodiscard]] bool belongs_to(const std::string& path,
                                const std::vector<std::string>& owners) const;

  // What read() and browse() show. An error is the answer to the client.
  struct Range {
    std::int64_t offset = 0;   // Negative: the end of the file.
    std::int64_t length = -1;  // Negative: as many bytes as an answer can have.
    std::int64_t since = -1;   // Negative: times are not wanted.
  };
  struct Part {
    std::string data;
    std::int64_t offset = 0;
    std::int64_t size = 0;                            // Of the whole file.
    std::optional<std::vector<TimeMark>> times = {};  // None: not wanted, or the file has none.
  };
  [[nodiscard]] tl::expected<Part, HttpResponse> part(const std::string& path, Range range,
                                                      const Approver& reader) const;
  [[nodiscard]] tl::expected<std::vector<api::FileEntry>, HttpResponse> entries(
      std::string path, const Approver& reader) const;

  // The latest sandbox of each executor of an agent that runs, and of those that have ended last.
  struct Sandbox {
    std::string framework;
    std::string executor;
    std::string directory;
    std::vector<std::string> users;  // The owner; for a group the owners of all its tasks.
    // Describes the framework: see api/framework_file.hpp. Null or empty: unknown.
    std::shared_ptr<const std::string> owner;
    std::filesystem::file_time_type modified;
  };
  [[nodiscard]] std::vector<Sandbox> list(std::size_t agent) const;

 private:
  static constexpr std::string_view kMasterLog = "/master/log";
  static constexpr std::string_view kAgentLog = "/slave/log";

  std::vector<std::string> works_;
  bool has_master_ = false;
};

}  // namespace meseta
