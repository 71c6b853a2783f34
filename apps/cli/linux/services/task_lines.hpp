// TaskLines are the lines that a task has written, with their times, read in parts from its agent.
//
// They are read in rounds. A round has what the file had when the round began:
//
//     | printed | due: seen by the round before | fresh | not in this round
//
// What another task has written before a due line is in this round too. So a merge of the rounds is
// in the order of time if it stops after the last due line, and needs no clock of its own.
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

  // Returns true if this status of an agent's answer is no error. A task can delete its `stderr`,
  // and its standard output is still worth printing.
  [[nodiscard]] bool may_lack(unsigned status) const { return to == stderr && status == 404; }
};

struct LogOptions {
  std::vector<LogStream> streams;
  bool follow = false;
  bool timestamps = false;
  std::optional<std::size_t> tail;  // Lines of each file that there is at the start.
  std::optional<std::int64_t> since;
  std::optional<std::int64_t> until;

  [[nodiscard]] bool has_window() const { return since || until; }
  [[nodiscard]] bool needs_times() const { return timestamps || has_window(); }
  // Nothing that is written from now on is wanted.
  [[nodiscard]] bool is_past() const;
};

class TaskLines {
 public:
  // Without a `prefix` the bytes stay as they are. With one, each printed line gets an end.
  TaskLines(TaskOutput output, LogStream stream, const LogOptions& options, std::string prefix)
      : output_(std::move(output)),
        stream_(stream),
        options_(options),
        prefix_(std::move(prefix)) {}

  struct Round {
    std::size_t part_bytes = 65'536;  // Of a request.
    bool takes_unfinished = true;     // A line without its end is not awaited.
    bool is_last = true;              // All lines are due.
  };
  void begin(const Round& round);
  // Prints the rounds that have begun, by time. False: no fresh line is left.
  static bool print_merged(const std::vector<TaskLines*>& all);

  // Of the latest round.
  [[nodiscard]] const Result<void>& outcome() const { return outcome_; }
  [[nodiscard]] bool has_grown() const { return has_grown_; }
  [[nodiscard]] const TaskOutput& output() const { return output_; }
  [[nodiscard]] LogStream stream() const { return stream_; }
  // It has output without times. That is left out if the options have a window.
  [[nodiscard]] bool lacks_times() const { return lacks_times_; }

 private:
  struct Line {
    std::int64_t time = 0;  // 0: unknown.
    std::size_t size = 0;
    bool is_due = false;
  };

  [[nodiscard]] Result<void> find_start();
  [[nodiscard]] Result<void> begin_reading();
  [[nodiscard]] Result<void> fetch(std::size_t length);
  // Nothing: this round has no further line.
  [[nodiscard]] std::optional<Line> next();
  [[nodiscard]] std::int64_t time_of_next();
  void print(const Line& line);
  void pass(const Line& line, bool is_continued);

  TaskOutput output_;
  LogStream stream_;
  LogOptions options_;
  std::string prefix_;
  Round round_;
  Result<void> outcome_;
  std::string buffer_;
  std::size_t at_ = 0;       // Of the next line in `buffer_`,
  std::int64_t offset_ = 0;  // and in the file.
  std::vector<TimeMark> marks_;
  std::size_t mark_ = 0;
  std::optional<std::int64_t> size_;  // Of the file, if the latest answer has told it.
  std::int64_t due_end_ = 0;
  std::int64_t round_end_ = 0;
  std::optional<std::int64_t> continued_;  // The time of a line of which a part has been passed.
  std::pair<std::int64_t, std::string> stamp_;
  bool has_start_ = false;
  bool has_grown_ = false;
  bool lacks_times_ = false;
  bool is_over_ = false;
};

// `web.1: its output has no times, ...`
[[nodiscard]] std::string no_times_text(const std::string& task, const LogOptions& options);

}  // namespace meseta::cli
