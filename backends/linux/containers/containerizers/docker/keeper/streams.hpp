// Streams writes a container's output to the `stdout` and `stderr` of its task.
//
// The engine sends both in one stream of frames: `1 0 0 0 SIZE DATA`, with 2 for `stderr`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "backends/linux/containers/init/output_writer.hpp"

namespace meseta::docker {

class Streams {
 public:
  // The output of a terminal has no frames.
  Streams(bool terminal, const init::OutputWriters& to) : terminal_(terminal), to_(to) {}

  // What a full disk does not take is dropped.
  void write(std::string_view part);
  // The next part is the beginning of another stream.
  void restart() { unread_.clear(); }
  // Says in `stderr` how much that was, if there is room again.
  void tell_loss();

 private:
  void write_to(init::OutputWriter& file, std::string_view data);

  bool terminal_;
  init::OutputWriters to_;
  std::string unread_;
  std::uint64_t lost_ = 0;  // Bytes.
};

}  // namespace meseta::docker
