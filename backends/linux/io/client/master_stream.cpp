#include "backends/linux/io/client/master_stream.hpp"

#include <algorithm>
#include <charconv>
#include <condition_variable>
#include <mutex>
#include <thread>
#include <utility>

#include "api/framework_codec.hpp"

namespace meseta {

struct MasterStream::Shared : std::enable_shared_from_this<Shared> {
  // Reading from the stream pauses while this many events wait to be handled by the reactor.
  static constexpr std::size_t kUnhandledMax = 1'000;

  Shared(Reactor& event_reactor, Callbacks stream_callbacks, Duration pause)
      : reactor(event_reactor),
        callbacks(std::move(stream_callbacks)),
        stream({.pipelined = false, .pause = pause}) {}

  // Passes `text` to the reactor's thread. It is an event record or, if `is_end` is true, the
  // reason why the stream ended.
  void report(std::string text, bool is_end) {
    std::unique_lock lock(mutex);
    changed.wait(lock, [&] { return closed || unhandled < kUnhandledMax; });
    if (closed) return;  // After the stream is closed, the reactor may already be destroyed.
    ++unhandled;
    reactor.run_in_background(
        Reactor::BackgroundQueue::Ordered, [] {},
        [self = shared_from_this(), text = std::move(text), is_end] {
          self->handle(text, is_end);
        });
  }

  void handle(const std::string& text, bool is_end) {
    {
      const std::lock_guard lock(mutex);
      --unhandled;
      changed.notify_all();
      if (closed) return;
      closed = is_end;
    }
    (is_end ? callbacks.ended : callbacks.received)(text);
  }

  void read_notice(const HttpHeaders& headers) {
    for (const auto& [name, value] : headers) {
      if (equals_ignoring_case(name, api::PreemptionNotice::kEnabledHeader))
        preemption.enabled = value == "true";
      if (!equals_ignoring_case(name, api::PreemptionNotice::kPriorityMaxHeader)) continue;
      Priority highest = 0;
      const auto read = std::from_chars(value.data(), value.data() + value.size(), highest);
      if (read.ec == std::errc()) preemption.priority_max = highest;
    }
  }

  // Sets how long the master may stay silent before it counts as lost: five heartbeat intervals,
  // but between 5 s and 60 s. Disconnecting starts the framework's failover timeout, so a framework
  // with a short failover timeout waits longer. Both times together last at least a minute, so that
  // no task is lost when a master stalls for less than a minute.
  void expect_heartbeats(double interval_seconds, Duration failover_timeout) {
    if (interval_seconds > 0) {
      const Duration missed =
          seconds(static_cast<std::int64_t>(std::clamp(5 * interval_seconds, 5.0, 60.0)));
      stream.set_timeout(std::max(missed, seconds(60) - failover_timeout));
    }
  }

  void run(std::string subscribe, Duration failover_timeout) {
    const auto open = [this](const HttpRequest& request) {
      auto opened = callbacks.open(request);
      if (opened) read_notice(opened->events->head().headers);
      return opened;
    };
    bool first = true;
    const auto received = [&](std::string record) {
      if (std::exchange(first, false))
        expect_heartbeats(api::FrameworkCodec::heartbeat_seconds(record), failover_timeout);
      report(std::move(record), false);
    };
    report(stream.run(std::move(subscribe), {.open = open, .received = received}).why, true);
  }

  Reactor& reactor;
  const Callbacks callbacks;
  ApiStream stream;
  // Read from the response headers before the first event is reported.
  api::PreemptionNotice preemption;

  std::mutex mutex;
  std::condition_variable changed;
  std::size_t unhandled = 0;
  bool closed = false;
};

MasterStream::MasterStream(Reactor& reactor, std::string subscribe, Callbacks callbacks,
                           Duration pause, Duration failover_timeout)
    : shared_(std::make_shared<Shared>(reactor, std::move(callbacks), pause)) {
  std::thread(&Shared::run, shared_, std::move(subscribe), failover_timeout).detach();
}

MasterStream::~MasterStream() {
  shared_->stream.close();
  const std::lock_guard lock(shared_->mutex);
  shared_->closed = true;
  shared_->changed.notify_all();
}

void MasterStream::send(std::string call) { shared_->stream.send(std::move(call)); }

const api::PreemptionNotice& MasterStream::preemption() const { return shared_->preemption; }

bool MasterStream::idle() const { return shared_->stream.drained(); }

}  // namespace meseta
