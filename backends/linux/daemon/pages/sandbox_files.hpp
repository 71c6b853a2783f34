// SandboxFiles serves the HTTP pages that show the files in sandboxes.
//
//     GET /files/read?path=/frameworks/F/executors/T/runs/latest/stdout&offset=0&length=1000
//     {"data": "...", "offset": 0}
//     GET /files/browse?path=/frameworks/F/executors/T/runs/latest      lists a folder
//     GET /files/download?path=.../latest/result.tar                    a whole file
//
// An offset counts from the first byte that the task ever wrote to the file. If the byte at the
// requested offset has already been discarded (see long_output.hpp), the answer begins at a later
// offset, which it reports.
//
// With `since=NANOSECONDS`, the answer skips the output that was written before that time. If the
// file is a `stdout` or `stderr` with recorded timestamps (see output_times.hpp), the answer then
// also has these timestamps and the file's size:
//
//     {"data": "...", "offset": 0, "size": 52, "times": [[0, 1900000000000000000], [23, ...]]}
//
// A path may also begin with the `directory` of a sandbox, as the agent's state shows it. The
// sandbox of a group's executor contains those of its tasks: `runs/latest/tasks/T/stdout`. Files
// outside of sandboxes cannot be reached, and links that tasks have made are not followed.
//
// The reader must be authorized to access the sandboxes of the user that the task runs as. For
// files that the tasks of a group share, the reader must be authorized for the users of all those
// tasks.
//
// The paths `/master/log` and `/slave/log` refer to the log file of a process that runs a master or
// an agent, respectively.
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
  // The maximum number of entries that are listed for one folder.
  static constexpr std::size_t kEntriesMax = 10'000;
  // The maximum number of sandboxes of ended executors that are listed for one agent.
  static constexpr std::size_t kEndedListedMax = 1'000;
  // The maximum size of a file that can be downloaded, in bytes.
  static constexpr std::size_t kDownloadMax = 64U << 20U;

  // Adds the work folder of an agent; see TaskFolder.
  void add(std::string work) { works_.push_back(std::move(work)); }
  [[nodiscard]] std::size_t agents() const { return works_.size(); }
  // Returns the work folder of the agent with this index. Agents are numbered in the order of
  // add().
  [[nodiscard]] const std::string& work(std::size_t agent) const { return works_.at(agent); }

  void add_master() { has_master_ = true; }
  [[nodiscard]] static bool is_log(std::string_view path) {
    return path == kMasterLog || path == kAgentLog;
  }
  // Returns the log paths (`/master/log`, `/slave/log`) that are valid in this process. The list is
  // empty if there is no log file.
  [[nodiscard]] std::vector<std::string> logs() const;

  [[nodiscard]] static Action action_for(std::string_view path) {
    return is_log(path) ? Action::AccessMesosLogs : Action::AccessSandboxes;
  }
  // These serve /files/read, /files/browse and /files/download. `reader` must be the approver for
  // the action that action_for() returns for the requested path.
  [[nodiscard]] HttpResponse read(const HttpRequest& request, const Approver& reader) const;
  [[nodiscard]] HttpResponse browse(const HttpRequest& request, const Approver& reader) const;
  [[nodiscard]] HttpResponse download(const HttpRequest& request, const Approver& reader) const;

  // Returns true if `path` is in a sandbox of a framework whose principal is one of `owners`.
  [[nodiscard]] bool belongs_to(const std::string& path,
                                const std::vector<std::string>& owners) const;

  // The part of a file that part() is asked to read.
  struct Range {
    // The offset of the first byte to read. If it is negative, no data are read, and the result has
    // the offset of the file's end.
    std::int64_t offset = 0;
    // The maximum number of bytes to read. If it is negative, as many bytes as an answer may have.
    std::int64_t length = -1;
    // Skips the output before this time, in nanoseconds since 1970. If it is negative, timestamps
    // are neither used nor returned.
    std::int64_t since = -1;
  };
  struct Part {
    std::string data;
    std::int64_t offset = 0;
    std::int64_t size = 0;  // The size of the whole file, including any discarded beginning.
    // The timestamps of `data`. Unset if they were not requested, or if the file has none.
    std::optional<std::vector<TimeMark>> times = {};
  };
  // part() and entries() return the data that read() and browse() show, or the error response for
  // the client.
  [[nodiscard]] std::expected<Part, HttpResponse> part(const std::string& path, Range range,
                                                       const Approver& reader) const;
  [[nodiscard]] std::expected<std::vector<api::FileEntry>, HttpResponse> entries(
      std::string path, const Approver& reader) const;

  // A sandbox as list() returns it. list() returns the latest sandbox of each running executor of
  // an agent, and of each executor that has ended recently.
  struct Sandbox {
    std::string framework;
    std::string executor;
    std::string directory;
    // The user that owns the sandbox or, for a task group, the users of all its tasks.
    std::vector<std::string> users;
    // The stored description of the framework; see api/framework_file.hpp. Null or empty if it is
    // unknown.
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
