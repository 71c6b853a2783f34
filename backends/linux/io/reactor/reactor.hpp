// Reactor is the event loop of a daemon: it runs the engine's loop in real time, together with
// sockets, processes and timers.
//
// All of it runs in one thread, that of run(). A callback may post to the engine's loop, and calls
// turn() after that. A turn handles all events that are due, and then calls what is registered with
// after_turns(), such as one write to disk for the whole turn.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "backends/linux/io/reactor/real_clock.hpp"
#include "engine/loop/loop.hpp"

namespace boost::asio {
class io_context;
}

namespace meseta {

class Reactor {
 public:
  // A loop that its owner runs by another clock, such as that of a simulation.
  struct Guest {
    Loop& loop;
    const Clock& clock;
    std::function<Duration()> turn;  // Returns the real time until the next one is due.
  };

  Reactor();
  // It starts threads only when they are needed.
  explicit Reactor(Guest guest);
  ~Reactor();
  Reactor(const Reactor&) = delete;
  Reactor& operator=(const Reactor&) = delete;

  [[nodiscard]] Loop& loop() { return guest_ ? guest_->loop : loop_; }
  [[nodiscard]] const Clock& clock() const { return clock_; }
  // The clock of the engine's events. In a daemon it is the real one, as is clock().
  [[nodiscard]] const Clock& loop_clock() const { return guest_ ? guest_->clock : clock(); }
  // For `net` alone.
  [[nodiscard]] boost::asio::io_context& io();

  // Schedules a turn of the engine's loop. Call it after posting to the loop.
  void turn();
  // Calls `work` before the events of each turn are handled.
  void before_turns(std::function<void()> work) { before_turns_.push_back(std::move(work)); }
  // Calls `work` after each turn. It may post to the loop, and calls turn() then.
  void after_turns(std::function<void()> work) { after_turns_.push_back(std::move(work)); }

  // For one step of a long job that needs this thread. Steps run one at a time, in order, when
  // nothing else is due. If something is always due, they get a fifth of the time.
  void between_turns(std::function<void()> step);

  // Each queue has threads of its own, so that no queue waits for another: writes of the store do
  // not wait behind thousands of launches.
  enum class BackgroundQueue : std::uint8_t {
    General,
    Store,
    DiskUsage,  // One at a time, so that walks through sandboxes leave the disk to others.
    Ordered,    // One at a time, in order.
    Logins,     // Any client can fill it.
    Removals,   // Of the data of volumes, which can take hours.
  };
  // Runs `work` in a thread of the queue, then `done` in this one.
  void run_in_background(BackgroundQueue queue, std::function<void()> work,
                         std::function<void()> done);

  // Calls `work` in the reactor's thread. Any thread may call it.
  void post(std::function<void()> work);
  // Calls `work` once, after `span`.
  void after(Duration span, std::function<void()> work);
  // Calls `exited` once, when the process has ended; at once if it does not exist.
  void when_exited(int pid, std::function<void()> exited);
  // Calls `read` once with the first data from the pipe; with nothing if the pipe is closed. Takes
  // ownership of the descriptor.
  void read_once(int pipe, std::function<void(std::string_view)> read);
  // On SIGINT or SIGTERM calls `stop` once, instead of ending the process.
  void when_signaled(std::function<void()> stop);

  void run();  // Until stop().
  void run_for(Duration span);
  void stop();  // Any thread may call it.

 private:
  struct Asio;

  void spin();
  void handle_events();
  void run_until(Time end);
  void run_steps();
  void wake(Time at);

  std::unique_ptr<Asio> asio_;
  RealClock clock_;
  Loop loop_{clock_};
  std::optional<Guest> guest_;
  std::vector<std::function<void()>> before_turns_;
  std::vector<std::function<void()>> after_turns_;
  std::deque<std::function<void()>> steps_;  // Of between_turns().
  bool turning_ = false;
  Time wanted_at_;                // When the loop wants its next turn.
  std::optional<Time> alarm_at_;  // When the alarm goes off, if it is set.
};

}  // namespace meseta
