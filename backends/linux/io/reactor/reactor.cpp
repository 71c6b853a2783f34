#include "backends/linux/io/reactor/reactor.hpp"

#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <string_view>
#include <utility>

namespace meseta {

namespace asio = boost::asio;

namespace {

// The base limit on the events of one turn. When it is reached, the turn ends so that sockets are
// served.
constexpr int kEventsMax = 10'000;

// The number of threads of each background queue that runs jobs in parallel. These threads mostly
// wait for disks.
constexpr std::size_t kThreads = 8;

// After waiting this long, the steps of between_turns() run even though other work is due.
constexpr Duration kStepsWaitMax = milliseconds(1);
// Steps get a quarter of the time that they have waited for other work, but at most this much
// waiting is counted.
constexpr Duration kBusyMax = milliseconds(8);

constexpr Duration kDescriptorPause = milliseconds(100);

using Pollable = asio::posix::stream_descriptor;

// Calls `exited` when the pidfd `process` reports that its process has exited. Each wake-up is
// confirmed with poll(), because epoll can report a process that is still running. That happens
// when a descriptor that was closed here is still open in a child that has not called exec yet. Its
// events then go to the new descriptor with the same number.
void await_exit(const std::shared_ptr<Pollable>& process, std::function<void()> exited) {
  process->async_wait(Pollable::wait_read, [process, exited = std::move(exited)](
                                               const boost::system::error_code& error) mutable {
    if (error) return;
    pollfd state{.fd = process->native_handle(), .events = POLLIN, .revents = 0};
    if (poll(&state, 1, 0) == 0) return await_exit(process, std::move(exited));
    exited();
  });
}

std::chrono::nanoseconds chrono(Duration span) { return std::chrono::nanoseconds(span.ns); }

}  // namespace

struct Reactor::Asio {
  using Threads = std::optional<asio::thread_pool>;

  ~Asio() {
    // Drop the queued disk usage jobs, because their results are no longer needed.
    if (disk_usage) disk_usage->stop();
    for (Threads* const threads : {&store, &disk_usage, &ordered, &general}) {
      if (*threads) (*threads)->join();
    }
    logins.reset();  // Destroying a thread pool stops and joins its threads.
    removals.reset();
  }
  static asio::thread_pool& started(Threads& threads, std::size_t count) {
    return threads ? *threads : threads.emplace(count);
  }
  asio::thread_pool& threads_of(BackgroundQueue queue) {
    switch (queue) {
      case BackgroundQueue::Store:
        return started(store, kThreads);
      case BackgroundQueue::DiskUsage:
        return started(disk_usage, 1);
      case BackgroundQueue::Ordered:
        return started(ordered, 1);
      case BackgroundQueue::Logins:
        return started(logins, kThreads);
      case BackgroundQueue::Removals:
        return started(removals, kThreads);
      case BackgroundQueue::General:
        break;
    }
    return started(general, kThreads);
  }

  asio::io_context io{1};
  Threads store;
  Threads disk_usage;
  Threads general;
  Threads ordered;
  Threads logins;  // Started on first use, because few daemons need these threads.
  Threads removals;
  asio::steady_timer alarm{io};
  std::int64_t turns_asked = 0;  // The number of turn() calls since the last turn.
};

Reactor::Reactor() : asio_(std::make_unique<Asio>()), clock_([this](Time at) { wake(at); }) {
  // Start the threads right away, because later the tasks may have used up the machine's limit on
  // processes.
  for (const BackgroundQueue queue : {BackgroundQueue::Store, BackgroundQueue::DiskUsage,
                                      BackgroundQueue::General, BackgroundQueue::Ordered}) {
    asio_->threads_of(queue);
  }
}

Reactor::Reactor(Guest guest)
    : asio_(std::make_unique<Asio>()),
      clock_([this](Time at) { wake(at); }),
      guest_(std::move(guest)) {}

Reactor::~Reactor() = default;

asio::io_context& Reactor::io() { return asio_->io; }

void Reactor::schedule_turn() {
  ++asio_->turns_asked;
  if (turn_scheduled_) return;
  turn_scheduled_ = true;
  asio::post(asio_->io, [this] { run_turn(); });
}

void Reactor::run_turn() {
  turn_scheduled_ = false;
  for (const auto& work : before_turns_) work();
  if (!guest_) {
    handle_events();
  } else if (const Duration pause = guest_->turn(); pause > Duration{}) {
    wake(clock_.now() + pause);
  } else {
    schedule_turn();
  }
  for (const auto& work : after_turns_) work();
}

void Reactor::handle_events() {
  // Each call of turn() since the last turn raises the limit on events. Otherwise many clients
  // could add events faster than the turns handle them.
  constexpr std::int64_t kEventsPerCall = 8;
  const std::int64_t most = kEventsMax + kEventsPerCall * std::exchange(asio_->turns_asked, 0);
  for (std::int64_t events = 0; loop_.step(); ++events) {
    if (events == most) {
      schedule_turn();
      break;
    }
  }
}

// Schedules a turn for the time `at`. Each turn asks for a new time, usually a later one. So a
// timer that is set to an earlier time is left alone, and is set again when it fires.
void Reactor::wake(Time at) {
  next_turn_at_ = at;
  if (alarm_at_ && *alarm_at_ <= at) return;
  alarm_at_ = at;
  asio_->alarm.expires_after(chrono(std::max(Duration{}, at - clock_.now())));
  asio_->alarm.async_wait([this](const boost::system::error_code& error) {
    if (error) return;
    alarm_at_.reset();
    if (clock_.now() < next_turn_at_) return wake(next_turn_at_);
    schedule_turn();
  });
}

void Reactor::between_turns(std::function<void()> step) { steps_.push_back(std::move(step)); }

// Runs the handlers that are ready, and then the steps of between_turns(). A request passes through
// several handlers before it is answered. All these handlers run first, so that the request waits
// for at most one step.
void Reactor::run_steps() {
  const Time overdue = clock_.now() + kStepsWaitMax;
  bool busy = false;
  while (!busy && asio_->io.poll_one() > 0) busy = clock_.now() >= overdue;
  const Time now = clock_.now();
  const Time end =
      busy ? now + nanoseconds(std::min(now - overdue + kStepsWaitMax, kBusyMax).ns / 4) : now;
  while (!steps_.empty() && !asio_->io.stopped()) {
    const std::function<void()> step = std::move(steps_.front());
    steps_.pop_front();
    step();
    if (clock_.now() >= end) break;
  }
}

void Reactor::run_in_background(BackgroundQueue queue, std::function<void()> work,
                                std::function<void()> done) {
  asio::post(asio_->threads_of(queue),
             [this, work = std::move(work), done = std::move(done)]() mutable {
               work();
               // Destroy `work` first, so that objects that both functions hold are freed with
               // `done`, on the reactor's thread.
               work = nullptr;
               asio::post(asio_->io, std::move(done));
             });
}

void Reactor::post(std::function<void()> work) { asio::post(asio_->io, std::move(work)); }

void Reactor::after(Duration span, std::function<void()> work) {
  auto timer = std::make_shared<asio::steady_timer>(asio_->io, chrono(span));
  timer->async_wait([timer, work = std::move(work)](const boost::system::error_code&) { work(); });
}

void Reactor::when_exited(int pid, std::function<void()> exited) {
  const auto process = static_cast<int>(syscall(SYS_pidfd_open, pid, 0));
  if (process >= 0) {
    await_exit(std::make_shared<Pollable>(asio_->io, process), std::move(exited));
  } else if (errno == ESRCH) {
    exited();
  } else {  // Too many files are open, so try again later.
    after(kDescriptorPause, [this, pid, exited = std::move(exited)]() mutable {
      when_exited(pid, std::move(exited));
    });
  }
}

void Reactor::read_once(int pipe, std::function<void(std::string_view)> read) {
  struct Reader {
    Pollable end;
    std::array<char, 512> text{};
  };
  auto reader = std::make_shared<Reader>(Reader{{asio_->io, pipe}, {}});
  reader->end.async_read_some(
      asio::buffer(reader->text),
      [reader, read = std::move(read)](const boost::system::error_code& error, std::size_t size) {
        if (error != asio::error::operation_aborted) read({reader->text.data(), size});
      });
}

void Reactor::when_signaled(std::function<void()> stop) {
  auto signals = std::make_shared<asio::signal_set>(asio_->io, SIGINT, SIGTERM);
  signals->async_wait(
      [signals, stop = std::move(stop)](const boost::system::error_code& error, int) {
        if (!error) stop();
      });
}

void Reactor::run() { run_until(kTimeMax); }

void Reactor::run_for(Duration span) { run_until(clock_.now() + span); }

void Reactor::run_until(Time end) {
  asio_->io.restart();
  const auto work = asio::make_work_guard(asio_->io);
  schedule_turn();
  while (clock_.now() < end && !asio_->io.stopped()) {
    if (!steps_.empty()) {
      run_steps();
    } else if (end == kTimeMax) {
      asio_->io.run_one();
    } else {
      asio_->io.run_one_for(chrono(end - clock_.now()));
    }
  }
}

void Reactor::stop() { asio_->io.stop(); }

}  // namespace meseta
