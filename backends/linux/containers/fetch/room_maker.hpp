// RoomMaker removes the agent's kept files when a fetch needs their room in the sandbox.
//
// The task's user may not do that, so a child keeps the agent's rights. It is told nothing but
// numbers of bytes. A process has one RoomMaker at most.
#pragma once

#include <sys/types.h>

#include <cstddef>
#include <cstdint>

#include "backends/linux/containers/common/kept_files.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

class RoomMaker {
 public:
  explicit RoomMaker(const KeptFiles& kept);
  RoomMaker(const RoomMaker&) = delete;
  RoomMaker& operator=(const RoomMaker&) = delete;
  ~RoomMaker();

  // Call it before that many bytes are written. If there is no room, the write itself says so.
  static void expect(std::size_t bytes);

 private:
  Descriptor sandbox_;
  Descriptor line_;  // To the child.
  pid_t child_ = -1;
  std::int64_t unchecked_ = 0;  // Bytes that may be written before the next check.
};

}  // namespace meseta
