// Streams writes a container's output to the `stdout` and `stderr` of its task.
//
// The engine sends both in one stream of frames: `1 0 0 0 SIZE DATA`, with 2 for `stderr`.
#pragma once

#include <string>
#include <string_view>

namespace meseta::docker {

class Streams {
 public:
  // The output of a terminal has no frames.
  explicit Streams(bool terminal = false) : terminal_(terminal) {}

  void write(std::string_view part);

 private:
  bool terminal_;
  std::string unread_;
};

}  // namespace meseta::docker
