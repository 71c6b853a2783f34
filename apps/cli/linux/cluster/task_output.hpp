// TaskOutput reads the stdout and stderr of a task from the task's agent.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdio>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/os/output_times.hpp"

namespace meseta::cli {

class TaskOutput {
 public:
  // `framework` and `executor` are ids as the master shows them. For a command task, the executor
  // id equals the task id. `member` is the id of a task that may belong to a task group. If
  // `member` is given, that task's own output is read if it exists, and otherwise the executor's
  // output.
  TaskOutput(HttpClient agent, std::string framework, std::string executor, std::string member = "")
      : agent_(std::move(agent)),
        framework_(std::move(framework)),
        executor_(std::move(executor)),
        member_(std::move(member)) {}

  enum class File : std::uint8_t { Stdout, Stderr };

  // Copies the output that is new since the previous call to `to`. Fails if the agent does not send
  // the output.
  [[nodiscard]] Result<void> print(File file, std::FILE* to);
  // Makes the next print() start at the last `lines` lines of the file's current content.
  [[nodiscard]] Result<void> skip_to_tail(File file, std::size_t lines);
  // Copies the task's stdout and stderr to this process's stdout and stderr as they grow, until
  // `ended` becomes true.
  void follow(const std::atomic<bool>& ended);
  // Copies the output like follow(), until the framework has no container left on the agent or
  // `patience` has elapsed.
  void follow_executor(const std::string& agent_path, Duration patience);
  // Returns the HTTP status of the agent's latest response, or 0 if the agent did not respond.
  [[nodiscard]] unsigned status() const { return status_; }

  struct Part {
    std::size_t offset = 0;
    std::string data;
    // The size of the whole file. It is nullopt if the agent's response does not include
    // timestamps.
    std::optional<std::size_t> size;
    std::vector<TimeMark> times;
  };
  // Reads a part of the file. `range` holds query parameters for the agent's /files/read endpoint,
  // such as `offset=0&length=100`.
  [[nodiscard]] Result<Part> read(File file, const std::string& range) const;
  // Returns the file offset at which the last `lines` lines before the offset `end` begin.
  [[nodiscard]] Result<std::size_t> start_of_tail(File file, std::size_t lines,
                                                  std::size_t end) const;

 private:
  void follow_until(const std::function<bool()>& ended);
  [[nodiscard]] Result<HttpResponse> ask(const std::string& file) const;
  [[nodiscard]] Result<HttpResponse> ask(const std::string& framework,
                                         const std::string& file) const;

  HttpClient agent_;
  std::string framework_;
  std::string executor_;
  std::string member_;
  // For stdout and stderr, the file offset up to which the output has been copied.
  std::array<std::size_t, 2> printed_{};
  mutable unsigned status_ = 0;
};

}  // namespace meseta::cli
