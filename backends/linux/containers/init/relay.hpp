// Relay is the way of a program's output into its files.
//
//     program --> pipe --> this process --> `stdout`, and the same for `stderr`
//
// A program that had the files themselves would empty them by `> /dev/stdout`. What a file does not
// take is dropped, so a full disk stops nobody. A line in `stderr` says how much, when there is
// room.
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

  // Makes a pipe for each of the descriptors 1 and 2 that is a regular file. False: see errno.
  // Without this call there is nothing to copy.
  // `named`: /proc shows the pipes as `stdout.pipe` and `stderr.pipe` in the working folder, if
  // that can have pipes. So an agent finds the task's processes without this one
  // (leftover_processes.hpp).
  [[nodiscard]] bool open(const sigset_t& signals, bool named = false);
  // In a child: the pipes become its descriptors 1 and 2, and it copies nothing itself.
  void enter();

  // sigtimedwait(2) for the signals of open(), which copies output meanwhile.
  int wait(const sigset_t& signals, siginfo_t& asked, const timespec& pause);
  // Copies what the pipes hold now. A process outside of the container could write for ever.
  void finish();

 private:
  struct Stream {
    OutputWriter to;
    const char* name;
    Descriptor reader{};
    Descriptor writer{};     // Stays open, so that the pipe never ends.
    std::uint64_t lost = 0;  // Bytes.
    int reason = 0;          // Why they were lost, an errno.

    bool open_named();
    bool open_unnamed();
    ssize_t copy();  // Returns what read(2) does.
    void tell_loss();
  };

  std::array<Stream, 2> streams_;
  Descriptor signals_;
};

}  // namespace meseta::init
