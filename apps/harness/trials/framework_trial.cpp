#include "harness/trials/framework_trial.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <ctime>
#include <memory>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "harness/processes/descendants.hpp"
#include "harness/trials/machine_capacity.hpp"
#include "harness/trials/trial_keeper.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::harness {

namespace {

constexpr Duration kPoolPause = milliseconds(50);
constexpr Duration kSlowStart = seconds(10);

// Blocks SIGTERM, SIGINT and SIGHUP while this object exists, so that await() receives them and
// they do not end the process.
class HeldSignals {
 public:
  HeldSignals() : on_child_(std::signal(SIGCHLD, SIG_DFL)) {
    sigemptyset(&held_);
    sigaddset(&held_, SIGTERM);
    sigaddset(&held_, SIGINT);
    struct sigaction on_hangup {};
    sigaction(SIGHUP, nullptr, &on_hangup);
    // Under nohup(1), SIGHUP is ignored and must stay ignored.
    if (on_hangup.sa_handler != SIG_IGN) sigaddset(&held_, SIGHUP);
    sigprocmask(SIG_BLOCK, &held_, &before_);
  }
  HeldSignals(const HeldSignals&) = delete;
  HeldSignals& operator=(const HeldSignals&) = delete;
  ~HeldSignals() {
    sigprocmask(SIG_SETMASK, &before_, nullptr);
    std::signal(SIGCHLD, on_child_);
  }

  // Waits for up to kPoolPause. Returns true if one of the blocked signals has arrived.
  [[nodiscard]] bool await() const {
    const timespec pause{.tv_nsec = kPoolPause.ns};
    return sigtimedwait(&held_, nullptr, &pause) > 0;
  }

 private:
  // The previous SIGCHLD handler. It is reset meanwhile, because waitpid() does not work if SIGCHLD
  // is ignored.
  void (*on_child_)(int);
  sigset_t held_{};
  sigset_t before_{};
};

class KeeperPool {
 public:
  KeeperPool(const FrameworkTrialOptions& options, const TrialQueue& queue)
      : options_(options), queue_(queue) {}
  KeeperPool(const KeeperPool&) = delete;
  KeeperPool& operator=(const KeeperPool&) = delete;
  ~KeeperPool() {
    for (const Running& one : running_) kill(one.keeper, SIGTERM);
    for (const Running& one : running_) waitpid(one.keeper, nullptr, 0);
  }

  Result<void> run() {
    do {
      TRY(start_more());
      if (running_.empty()) break;
      if (signals_.await()) return refuse("interrupted");
      if (queue_.tick) queue_.tick();
      warn_of_slow_start();
    } while (hand_over_outcomes());
    return {};
  }

 private:
  struct Running {
    std::uint64_t number = 0;
    int keeper = 0;
    std::shared_ptr<TrialBoard> board;
  };

  bool may_start() {
    std::vector<TrialLoad> loads;
    for (const Running& one : running_) {
      const TrialBoard& board = *one.board;
      loads.push_back({board.subscribed, board.ran_milli, board.waited_milli, board.memory_bytes});
      command_works_ = command_works_ || loads.back().subscribed;
      trial_bytes_ = std::max(trial_bytes_, loads.back().memory_bytes);
    }
    // Run only one trial until its command has subscribed. That trial shows whether the command
    // works, and how much memory it needs.
    if (loads.size() >= (command_works_ ? options_.jobs : 1)) return false;
    return has_room(read_machine_capacity(), loads, trial_bytes_);
  }

  Result<void> start_more() {
    while (may_start()) {
      const auto trial = queue_.next();
      if (!trial) break;
      CHECK(trial->scenario.duration.has_value());
      const auto board = TrialBoard::make();
      TRY(board);
      const auto keeper = start_keeper(options_, *trial, **board);
      TRY(keeper);
      running_.push_back({started_++, *keeper, *board});
    }
    return {};
  }

  void warn_of_slow_start() {
    if (command_works_ || !queue_.warn || since_.elapsed() < kSlowStart) return;
    if (std::exchange(warned_, true)) return;
    queue_.warn("the command has not subscribed yet, and has " +
                print_duration(options_.start_timeout.ns) +
                " to do so; does it connect to {master} or MESOS_MASTER?");
  }

  // Passes the outcome of each finished trial to the queue. Returns false if the queue wants no
  // more trials.
  bool hand_over_outcomes() {
    for (auto one = running_.begin(); one != running_.end();) {
      int status = 0;
      if (waitpid(one->keeper, &status, WNOHANG) == 0) {
        ++one;
        continue;
      }
      const Running ended = std::move(*one);
      one = running_.erase(one);
      auto outcome = status == 0 ? ended.board->reported() : std::nullopt;
      if (!outcome) {
        outcome.emplace().error =
            "a failure of Meseta, not of the framework: the process that supervises the trial " +
            exit_in_words(status);
      }
      if (!queue_.done(ended.number, std::move(*outcome))) return false;
    }
    return true;
  }

  const FrameworkTrialOptions& options_;
  const TrialQueue& queue_;
  HeldSignals signals_;
  planning::Stopwatch since_;
  std::vector<Running> running_;
  std::uint64_t started_ = 0;
  std::int64_t trial_bytes_ = 0;  // The largest amount of memory that any trial has used.
  bool command_works_ = false;
  bool warned_ = false;
};

}  // namespace

Result<void> run_trials(const FrameworkTrialOptions& options, const TrialQueue& queue) {
  CHECK(!options.command.empty() && options.jobs > 0);
  return KeeperPool(options, queue).run();
}

}  // namespace meseta::harness
