#include "cli/linux/services/interruption.hpp"

#include <pthread.h>

#include <csignal>

namespace meseta::cli {
namespace {

sigset_t interrupting_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    struct sigaction action {};  // Leave out signals that are ignored, such as SIGHUP under nohup.
    if (sigaction(signal, nullptr, &action) == 0 && action.sa_handler != SIG_IGN)
      sigaddset(&signals, signal);
  }
  return signals;
}

}  // namespace

Interruption::Interruption() {
  const sigset_t signals = interrupting_signals();
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  watcher_ = std::thread(&Interruption::watch, this);
}

Interruption::~Interruption() {
  has_ended_ = true;
  watcher_.join();
}

void Interruption::on_signal(std::function<void()> clean_up) {
  const std::scoped_lock lock(mutex_);
  clean_up_ = std::move(clean_up);
}

void Interruption::watch() {
  constexpr timespec kPause{.tv_sec = 0, .tv_nsec = 50'000'000};
  const sigset_t signals = interrupting_signals();
  while (!has_ended_) {
    const int signal = sigtimedwait(&signals, nullptr, &kPause);
    if (signal < 0) continue;
    pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
    const std::scoped_lock lock(mutex_);
    if (clean_up_) clean_up_();
    static_cast<void>(std::raise(signal));
  }
}

}  // namespace meseta::cli
