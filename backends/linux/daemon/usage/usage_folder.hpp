// UsageFolder manages the files in which a master records the cluster's usage. Its functions block
// on disk I/O.
//
// 1. A batch is written to a file completely or not at all, unless the process ends meanwhile.
// 2. After events were lost, further events go only into a new file. That file begins with a
//    list of all current agents and tasks.
// 3. The gap is recorded in the new file, and also in space that the previous file has reserved for
//    this purpose. So the gap can be seen even while the disk is still full.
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
  // The number of events that were dropped after `events` because the queue was full.
  std::uint64_t dropped = 0;
  // The time up to which the record is complete. No event before this time was dropped.
  Time complete_until;
  Time at;
  std::uint64_t waiting = 0;
  // All agents and running tasks at the time `at`. If it is set, a new file is started with this
  // list after `events` have been written.
  std::optional<std::vector<UsageEvent>> snapshot;
  std::string cluster;
  bool last = false;  // True if this is the final batch, because the master has stopped leading.
};

class UsageFolder {
 public:
  struct Outcome {
    // True if a new file is needed, so the next batch should set `snapshot`.
    bool wants_file = false;
    // The number of events that have been lost since this object was created.
    std::uint64_t lost = 0;
    std::string error;  // The reason why writing currently fails. Empty if writing works.
  };

  // Creates the folder if it is missing.
  [[nodiscard]] static Result<void> prepare(const std::string& path);

  UsageFolder(std::string path, std::int64_t bytes_max)
      : path_(std::move(path)), bytes_max_(bytes_max) {}

  Outcome write(const UsageBatch& batch);

 private:
  [[nodiscard]] bool append(int file, std::int64_t& size, std::string text,
                            std::span<const UsageEvent> events, const std::string& mark);
  void record_gap(std::uint64_t events, Time until, const char* why);
  void begin_file(const UsageBatch& batch);
  void find_older_files(const std::string& own);
  void remove_oldest_files();

  std::string path_;
  std::int64_t bytes_max_;
  Descriptor file_;
  std::int64_t size_ = 0;
  // The size of the current file's initial content, which lists the agents and tasks at its start.
  std::int64_t first_size_ = 0;
  std::int64_t gap_offset_ = 0;
  Time begun_;
  // The time up to which the written record is complete. It is zero before the first batch after an
  // election.
  Time complete_until_;
  std::optional<UsageGap> gap_;
  // The path and size of each earlier file, the oldest first.
  std::deque<std::pair<std::string, std::int64_t>> older_;
  Outcome outcome_;
};

}  // namespace meseta
