#include "cli/linux/services/exec_input.hpp"

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/signalfd.h>

#include <array>
#include <csignal>

namespace meseta::cli {

api::WindowSize own_window() {
  for (const int file : {STDIN_FILENO, STDOUT_FILENO}) {
    winsize size{};
    if (ioctl(file, TIOCGWINSZ, &size) == 0 && size.ws_row > 0) return {size.ws_row, size.ws_col};
  }
  return {.rows = 24, .columns = 80};
}

ExecInput::ExecInput(Options options) : options_(options), stopped_(eventfd(0, EFD_CLOEXEC)) {
  if (!options_.terminal) return;
  ended_ = !options_.interactive;
  sigset_t resized;
  sigemptyset(&resized);
  sigaddset(&resized, SIGWINCH);
  pthread_sigmask(SIG_BLOCK, &resized, nullptr);
  resized_ = Descriptor(signalfd(-1, &resized, SFD_CLOEXEC));
}

void ExecInput::stop() const { eventfd_write(stopped_.get(), 1); }

std::optional<api::ProcessIo> ExecInput::next() {
  if (ended_ && !options_.terminal) return std::nullopt;
  if (!ended_ && !options_.interactive) return read_stdin();
  std::array<pollfd, 3> all{{{stopped_.get(), POLLIN, 0},
                             {resized_.get(), POLLIN, 0},
                             {ended_ ? -1 : STDIN_FILENO, POLLIN, 0}}};
  poll(all.data(), all.size(), static_cast<int>(api::kProcessIoHeartbeat / milliseconds(1)));
  if (all[0].revents != 0) return std::nullopt;
  if (signalfd_siginfo signal{};
      all[1].revents != 0 && read(resized_.get(), &signal, sizeof signal) > 0) {
    return api::ProcessIo{.type = api::ProcessIo::Type::Window, .window = own_window()};
  }
  return all[2].revents != 0 ? read_stdin() : api::ProcessIo();
}

api::ProcessIo ExecInput::read_stdin() {
  std::array<char, 65'536> part{};
  const ssize_t size = options_.interactive ? read(STDIN_FILENO, part.data(), part.size()) : 0;
  api::ProcessIo io{.type = api::ProcessIo::Type::Stdin};
  ended_ = size <= 0;
  if (!ended_) {
    io.data.assign(part.data(), static_cast<std::size_t>(size));
    is_mid_line_ = io.data.back() != '\n';
  } else if (options_.terminal) {
    // Signal the end of input with Ctrl-D. It means end of file only at the start of a line, so
    // send it twice in the middle of a line.
    io.data.assign(is_mid_line_ ? 2 : 1, '\x04');
  }
  return io;
}

}  // namespace meseta::cli
