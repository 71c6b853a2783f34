// Relay copies a program's output from pipes into the output files.
//
//     program --> pipe --> this process --> `stdout`, and the same for `stderr`
//
// The program does not get the files themselves, because `> /dev/stdout` would truncate them.
// Output that cannot be written is dropped, so a full disk never blocks the program. When the disk
// has space again, a line in `stderr` says how much was lost.
#pragma once

#include <array>
#include <csignal>
#include <cstdint>
#include <ctime>

#include "backends/linux/containers/init/output_writer.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

class Relay {
 public:
  explicit Relay(const OutputWriters& to = {})
      : streams_{{{to.output, "stdout"}, {to.errors, "stderr"}}} {}

  // Creates a pipe for each of the descriptors 1 and 2 that is a regular file. Without this call,
  // nothing is copied. On failure, returns false and sets errno.
  //
  // If `named` is true and the working folder supports named pipes, /proc shows the pipes as
  // `stdout.pipe` and `stderr.pipe` in that folder. This lets an agent find the task's processes
  // even after the init is gone (leftover_processes.hpp).
  [[nodiscard]] bool open(const sigset_t& signals, bool named = false);
  // Makes the pipes descriptors 1 and 2 of the calling process. Call it in a child, whose copy of
  // the relay then copies nothing.
  void enter();

  // Waits for one of `signals` like sigtimedwait(2), and copies output meanwhile. `signals` must be
  // the set that was passed to open().
  int wait(const sigset_t& signals, siginfo_t& asked, const timespec& pause);
  // Copies the output that is in the pipes at this moment. It does not wait for more, because a
  // process outside of the container could keep writing forever.
  void finish();

 private:
  struct Stream {
    OutputWriter to;
    const char* name;
    Descriptor reader{};
    // The write end stays open, so that the reader never sees the end of the pipe.
    Descriptor writer{};
    std::uint64_t dropped = 0;  // The number of dropped bytes that have not been reported yet.
    int write_errno = 0;        // The errno of the last failed write.

    bool open_named();
    bool open_unnamed();
    ssize_t copy();  // Copies one chunk from the pipe to the file. Returns the result of read(2).
    void report_dropped();
  };

  std::array<Stream, 2> streams_;
  Descriptor signals_;
};

}  // namespace meseta::init
