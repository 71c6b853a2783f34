// TaskLines reads one output file of a task from its agent in chunks, and splits it into lines with
// timestamps.
//
// The file is read in rounds. A round covers what the file contained when the round began. Lines
// that already existed in the previous round are "due", and newer lines are "fresh":
//
//     | already printed | due | fresh | written after the round began |
//
// Any line that another task wrote before a due line is also in the current round. Merging the
// rounds of several tasks therefore keeps the time order if the merge stops after the last due
// line, and it needs no local clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/linux/cluster/task_output.hpp"

namespace meseta::cli {

// A LogStream says which file of a task is printed, and to which stream of this process.
struct LogStream {
  TaskOutput::File file = TaskOutput::File::Stdout;
  std::FILE* to = stdout;

  // Returns true if the HTTP `status` from the agent should be ignored. A task can delete its
  // `stderr` file, and its standard output should still be printed.
  [[nodiscard]] bool may_ignore(unsigned status) const { return to == stderr && status == 404; }
};

struct LogOptions {
  std::vector<LogStream> streams;
  bool follow = false;
  bool timestamps = false;
  // The value of --tail: how many of the lines that each file has at the start are printed.
  std::optional<std::size_t> tail;
  std::optional<std::int64_t> since;
  std::optional<std::int64_t> until;

  [[nodiscard]] bool has_window() const { return since || until; }
  [[nodiscard]] bool needs_times() const { return timestamps || has_window(); }
  // Returns true if the time in --until has passed, so that no future output is needed.
  [[nodiscard]] bool is_past_until() const;
};

class TaskLines {
 public:
  // `prefix` is printed before each line. Without a prefix the output is passed on unchanged. With
  // a prefix, a newline is added to any line that lacks one.
  TaskLines(TaskOutput output, LogStream stream, const LogOptions& options, std::string prefix)
      : output_(std::move(output)),
        stream_(stream),
        options_(options),
        prefix_(std::move(prefix)) {}

  struct Round {
    std::size_t part_bytes = 65'536;  // The maximum number of bytes to fetch in one request.
    // If true, a last line without a newline is printed instead of waiting for its end.
    bool takes_unfinished = true;
    // If true, no further round follows, so all lines are printed and none is held back.
    bool is_last = true;
  };
  void begin(const Round& round);
  // Prints the lines of the current rounds of `all`, merged in time order. Returns true if fresh
  // lines were held back for the next round.
  static bool print_merged(const std::vector<TaskLines*>& all);

  // Returns the error of the latest round, if there was one.
  [[nodiscard]] const Result<void>& outcome() const { return outcome_; }
  [[nodiscard]] bool has_grown() const { return has_grown_; }
  [[nodiscard]] const TaskOutput& output() const { return output_; }
  [[nodiscard]] LogStream stream() const { return stream_; }
  // Returns true if the task has output without timestamps. Such output is left out if --since or
  // --until is given.
  [[nodiscard]] bool lacks_times() const { return lacks_times_; }

 private:
  struct Line {
    std::int64_t time = 0;  // The time at which the line was written, or 0 if it is unknown.
    std::size_t size = 0;
    bool is_due = false;
  };

  [[nodiscard]] Result<void> find_start();
  [[nodiscard]] Result<void> begin_reading();
  [[nodiscard]] Result<void> fetch(std::size_t length);
  // Returns the next line without consuming it, or nullopt if this round has no more lines.
  [[nodiscard]] std::optional<Line> next();
  [[nodiscard]] std::int64_t time_of_next();
  void print(const Line& line);
  void consume(const Line& line, bool is_continued);

  TaskOutput output_;
  LogStream stream_;
  LogOptions options_;
  std::string prefix_;
  Round round_;
  Result<void> outcome_;
  std::string buffer_;
  std::size_t at_ = 0;       // The position of the next line in `buffer_`.
  std::int64_t offset_ = 0;  // The position of the next line in the file.
  std::vector<TimeMark> marks_;
  std::size_t mark_ = 0;
  // The size of the file, if the agent's latest response included it.
  std::optional<std::int64_t> size_;
  std::int64_t due_end_ = 0;
  std::int64_t round_end_ = 0;
  // If only the first part of a line has been consumed, the time of that line.
  std::optional<std::int64_t> continued_;
  std::pair<std::int64_t, std::string> stamp_;
  bool has_start_ = false;
  bool has_grown_ = false;
  bool lacks_times_ = false;
  bool has_ended_ = false;
};

// Returns the message for a task whose output has no timestamps although --since, --until or
// --timestamps needs them.
[[nodiscard]] std::string no_times_text(const std::string& task, const LogOptions& options);

}  // namespace meseta::cli
