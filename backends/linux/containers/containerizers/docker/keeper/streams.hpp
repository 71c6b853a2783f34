// Streams writes a container's output to the `stdout` and `stderr` of its task.
//
// The engine sends both in one stream of frames: `1 0 0 0 SIZE DATA`, with 2 for `stderr`.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace meseta::docker {

class Streams {
 public:
  // The output of a terminal has no frames.
  explicit Streams(bool terminal = false) : terminal_(terminal) {}

  // What a full disk does not take is dropped.
  void write(std::string_view part);
  // Says in `stderr` how much that was, if there is room again.
  void tell_loss();

 private:
  void write_to(int file, std::string_view data);

  bool terminal_;
  std::string unread_;
  std::uint64_t lost_ = 0;  // Bytes.
};

}  // namespace meseta::docker
