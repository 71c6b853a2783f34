// Reactor is the event loop of a daemon: it runs the engine's loop in real time, together with
// sockets, processes and timers.
//
// All callbacks run on the thread that calls run(). A callback may post events to the engine's
// loop, and must then call turn(). A turn handles the events that are due, and then calls the
// functions that were registered with after_turns(), such as one disk write for the whole turn.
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
  // A Guest is an engine loop that its owner runs on a different clock, such as the clock of a
  // simulation. The reactor uses it instead of its own loop.
  struct Guest {
    Loop& loop;
    const Clock& clock;
    // Runs one turn of the loop, and returns the real time until the next turn is due.
    std::function<Duration()> turn;
  };

  Reactor();
  // Creates a reactor that runs `guest`. Such a reactor starts its background threads only when
  // they are first needed.
  explicit Reactor(Guest guest);
  ~Reactor();
  Reactor(const Reactor&) = delete;
  Reactor& operator=(const Reactor&) = delete;

  [[nodiscard]] Loop& loop() { return guest_ ? guest_->loop : loop_; }
  [[nodiscard]] const Clock& clock() const { return clock_; }
  // Returns the clock of the engine's events. Without a guest, this is the real clock that clock()
  // returns.
  [[nodiscard]] const Clock& loop_clock() const { return guest_ ? guest_->clock : clock(); }
  // Returns the Asio context. It is meant only for low-level I/O code, such as the classes in
  // io/net.
  [[nodiscard]] boost::asio::io_context& io();

  // Schedules a turn of the engine's loop. Call it after posting to the loop.
  void schedule_turn();
  // Registers `work` to be called in every turn, before the events are handled.
  void before_turns(std::function<void()> work) { before_turns_.push_back(std::move(work)); }
  // Registers `work` to be called after every turn. If `work` posts to the loop, it must call
  // turn().
  void after_turns(std::function<void()> work) { after_turns_.push_back(std::move(work)); }

  // Schedules one step of a long job that must run on the reactor's thread. Steps run one at a
  // time, in order, when nothing else is due. If other work is always due, steps still get a fifth
  // of the time.
  void between_turns(std::function<void()> step);

  // The queues for background work. Each queue has its own threads, so that no queue waits for
  // another. For example, store writes do not wait behind thousands of task launches.
  enum class BackgroundQueue : std::uint8_t {
    General,
    Store,
    // Runs one job at a time, so that measuring sandboxes leaves disk bandwidth for other work.
    DiskUsage,
    Ordered,   // Runs one job at a time, in order of submission.
    Logins,    // For authentication. It is separate because any client can fill it.
    Removals,  // For removing the data of volumes, which can take hours.
  };
  // Runs `work` on a thread of `queue`, and afterwards runs `done` on the reactor's thread.
  void run_in_background(BackgroundQueue queue, std::function<void()> work,
                         std::function<void()> done);

  // Calls `work` in the reactor's thread. Any thread may call it.
  void post(std::function<void()> work);
  // Calls `work` once, after `span`.
  void after(Duration span, std::function<void()> work);
  // Calls `exited` once, when the process `pid` has exited. If the process does not exist, `exited`
  // is called immediately.
  void when_exited(int pid, std::function<void()> exited);
  // Calls `read` once with the first data that arrives on `pipe`, or with an empty string if the
  // pipe is closed first. Takes ownership of the descriptor.
  void read_once(int pipe, std::function<void(std::string_view)> read);
  // Makes the next SIGINT or SIGTERM call `stop` instead of terminating the process. `stop` is
  // called only once.
  void when_signaled(std::function<void()> stop);

  void run();  // Runs the event loop until stop() is called.
  void run_for(Duration span);
  void stop();  // Makes run() return. Any thread may call it.

 private:
  struct Asio;

  void run_turn();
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
  std::deque<std::function<void()>> steps_;  // The pending steps from between_turns().
  bool turn_scheduled_ = false;
  Time next_turn_at_;  // The time at which the loop wants its next turn.
  // The time at which the wake-up timer fires. Empty if the timer is not set.
  std::optional<Time> alarm_at_;
};

}  // namespace meseta
