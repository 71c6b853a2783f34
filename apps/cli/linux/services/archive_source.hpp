// An ArchiveSource is the file or the pipe from which `meseta data import` reads its archive.
//
// The archive is read twice: once to check and measure it while the service still runs, and once to
// send it. So the content of a pipe is first kept in a temporary file, which has no name.
#pragma once

#include <string>

#include "backends/linux/containers/archive/archive_contents.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

class ArchiveSource {
 public:
  // An empty path means the standard input.
  [[nodiscard]] static Result<ArchiveSource> open(const std::string& path);

  [[nodiscard]] bool is_pipe() const { return is_pipe_; }
  // Waits for the first bytes, and refuses an input that has none.
  [[nodiscard]] Result<void> await_start();
  // Reads a pipe to its end. It must follow await_start(), and precede survey().
  [[nodiscard]] Result<void> store();
  // Refuses an archive that no agent would take. next_part() starts at the beginning afterwards.
  [[nodiscard]] Result<ArchiveContents> survey();
  // The result is empty at the end.
  [[nodiscard]] Result<std::string> next_part();

 private:
  std::string name_;  // For errors.
  Descriptor file_;
  bool is_pipe_ = false;
  std::string first_;  // What await_start() has read, until it is used.
};

}  // namespace meseta::cli
