// Streams writes a container's output to the `stdout` and `stderr` of its task.
//
// The Docker engine sends both outputs in one stream of frames. A frame is `1 0 0 0 SIZE DATA` for
// `stdout`, and begins with 2 instead of 1 for `stderr`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/containers/init/output_writer.hpp"

namespace meseta::docker {

class Streams {
 public:
  // `terminal` is true if the container has a terminal, whose output is not divided into frames.
  Streams(bool terminal, const init::OutputWriters& to) : terminal_(terminal), writers_(to) {}

  // Writes the next `part` of the stream. Output that does not fit on a full disk is dropped.
  void write(std::string_view part);
  // Discards any incomplete frame, because the next part is the beginning of a new stream.
  void restart() { unread_.clear(); }
  // Writes a line to the task's `stderr` that says how many bytes of output were dropped, if any,
  // and if the disk has space again.
  void report_dropped();

 private:
  void write_to(init::OutputWriter& file, std::string_view data);

  bool terminal_;
  init::OutputWriters writers_;
  std::string unread_;
  std::uint64_t dropped_ = 0;  // The number of dropped bytes that have not been reported yet.
};

}  // namespace meseta::docker
