// TaskOutput: reads the stdout and stderr of a task from its agent.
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
  // Takes ids, as the master shows them. A task that is a command has an executor with the same id.
  // `member`: the id of a task that may be in a task group. Its output is looked for first, and
  // then the output of its executor.
  TaskOutput(HttpClient agent, std::string framework, std::string executor, std::string member = "")
      : agent_(std::move(agent)),
        framework_(std::move(framework)),
        executor_(std::move(executor)),
        member_(std::move(member)) {}

  enum class File : std::uint8_t { Stdout, Stderr };

  // Copies the output since the last call to `to`. Refused if the agent does not send it.
  [[nodiscard]] Result<void> print(File file, std::FILE* to);
  // Lets print() begin with the last `lines` lines that the file has now.
  [[nodiscard]] Result<void> skip_to_tail(File file, std::size_t lines);
  // Copies both files to the stdout and stderr of this process while they grow, until `ended`.
  void follow(const std::atomic<bool>& ended);
  // The same until the framework has no container on the agent, or `patience` is over.
  void follow_executor(const std::string& agent_path, Duration patience);
  // Of the agent's latest answer. 0: it has not answered.
  [[nodiscard]] unsigned status() const { return status_; }

  struct Part {
    std::size_t offset = 0;
    std::string data;
    std::optional<std::size_t> size;  // Of the file. Nothing: the answer has no times.
    std::vector<TimeMark> times;
  };
  // `range`: parameters of /files/read.
  [[nodiscard]] Result<Part> read(File file, const std::string& range) const;
  // The offset of the last `lines` lines before the offset `end`.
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
  std::array<std::size_t, 2> printed_{};  // The offset in each file up to which it was copied.
  mutable unsigned status_ = 0;
};

}  // namespace meseta::cli
