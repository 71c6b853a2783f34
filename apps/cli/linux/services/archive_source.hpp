// An ArchiveSource is the file or the pipe from which `meseta data import` reads its archive.
//
// The archive is read twice: first to check and measure it while the service is still running, and
// then to send it. The content of a pipe is therefore first copied to an unnamed temporary file.
#pragma once

#include <string>

#include "backends/linux/containers/archive/archive_contents.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/result.hpp"

namespace meseta::cli {

class ArchiveSource {
 public:
  // Opens the archive at `path`, or the standard input if `path` is empty.
  [[nodiscard]] static Result<ArchiveSource> open(const std::string& path);

  [[nodiscard]] bool is_pipe() const { return is_pipe_; }
  // Waits until the first bytes arrive. Fails if the input is empty.
  [[nodiscard]] Result<void> await_start();
  // If the source is a pipe, copies all of it to a temporary file. It must be called after
  // await_start() and before scan().
  [[nodiscard]] Result<void> spool();
  // Reads the whole archive and returns a summary of its contents. Fails if an agent would reject
  // the archive. Afterwards, next_part() starts again at the beginning.
  [[nodiscard]] Result<ArchiveContents> scan();
  // Returns the next chunk of the archive, or an empty string at the end.
  [[nodiscard]] Result<std::string> next_part();

 private:
  std::string name_;  // The name of the source for error messages.
  Descriptor file_;
  bool is_pipe_ = false;
  std::string first_;  // The chunk that await_start() has read, kept until next_part() returns it.
};

}  // namespace meseta::cli
