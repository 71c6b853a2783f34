#include "text/raw_terminal.hpp"

#include <termios.h>
#include <unistd.h>

#include <csignal>

namespace meseta {

namespace {

termios& saved_terminal() {
  static termios saved{};
  return saved;
}

void restore_terminal_and_end(int signal) {
  tcsetattr(STDIN_FILENO, TCSANOW, &saved_terminal());
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

}  // namespace

RawTerminal::RawTerminal() : changed_(tcgetattr(STDIN_FILENO, &saved_terminal()) == 0) {
  if (!changed_) return;
  for (const int signal : {SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM})
    std::signal(signal, restore_terminal_and_end);
  termios raw = saved_terminal();
  cfmakeraw(&raw);
  tcsetattr(STDIN_FILENO, TCSANOW, &raw);
}

RawTerminal::~RawTerminal() {
  if (changed_) tcsetattr(STDIN_FILENO, TCSANOW, &saved_terminal());
}

}  // namespace meseta
