// UsageFolder is the files into which a master writes its record of usage. Its calls block.
//
// 1. A batch is in a file whole or not at all, unless the process ends meanwhile.
// 2. After a loss, events go only into a new file, which begins with all that runs.
// 3. A gap is noted in that file, and in room that the file before has kept. So it can be read
//    while the disk is still full.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "backends/linux/daemon/usage/usage_lines.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

struct UsageBatch {
  std::vector<UsageEvent> events;
  std::uint64_t dropped = 0;  // After these, as the queue was full.
  Time complete;              // No event before this time is among the dropped ones.
  Time at;
  std::uint64_t waiting = 0;
  // All agents and running tasks at that time. With them a new file begins, after the events.
  std::optional<std::vector<UsageEvent>> present;
  std::string cluster;
  bool last = false;  // The master has ceased to lead.
};

class UsageFolder {
 public:
  struct Outcome {
    bool wants_file = false;  // The next batch should have `present`.
    std::uint64_t lost = 0;   // Events, since the start.
    std::string error;        // Why it cannot write now. Empty: it can.
  };

  // Creates the folder if it is missing.
  [[nodiscard]] static Result<void> prepare(const std::string& path);

  UsageFolder(std::string path, std::int64_t bytes_max)
      : path_(std::move(path)), bytes_max_(bytes_max) {}

  Outcome write(const UsageBatch& batch);

 private:
  [[nodiscard]] bool append(int file, std::int64_t& size, std::string text,
                            std::span<const UsageEvent> events, const std::string& mark);
  void lose(std::uint64_t events, Time until, const char* why);
  void begin_file(const UsageBatch& batch);
  void find_older_files(const std::string& own);
  void remove_oldest_files();

  std::string path_;
  std::int64_t bytes_max_;
  Descriptor file_;
  std::int64_t size_ = 0;
  std::int64_t first_size_ = 0;  // Of what the file began with.
  std::int64_t gap_offset_ = 0;
  Time begun_;
  Time complete_;  // The latest mark. Zero before the first batch of a leader.
  std::optional<UsageGap> gap_;
  std::deque<std::pair<std::string, std::int64_t>> older_;  // Paths and sizes, the oldest first.
  Outcome outcome_;
};

}  // namespace meseta
