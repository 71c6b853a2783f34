#include "backends/linux/client/master_stream.hpp"

#include <charconv>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>

namespace meseta {

struct MasterStream::Shared : std::enable_shared_from_this<Shared> {
  static constexpr std::size_t kUnhandledMax = 1'000;  // Events. Then the stream is not read.
  static constexpr std::chrono::seconds kLastEventWait{2};

  Shared(Reactor& its_reactor, Callbacks its_callbacks)
      : reactor(its_reactor), callbacks(std::move(its_callbacks)) {}

  static HttpRequest request(std::string body) {
    return {.method = "POST",
            .path = "/api/v1/scheduler",
            .headers = {{"Content-Type", "application/x-protobuf"},
                        {"Accept", "application/x-protobuf"}},
            .body = std::move(body)};
  }

  // Passes a record, or the reason of the end, to the reactor. False if nothing more is wanted.
  bool report(std::string text, bool is_end) {
    std::unique_lock lock(mutex);
    changed.wait(lock, [&] { return closed || unhandled < kUnhandledMax; });
    if (closed) return false;  // The reactor may be gone.
    ++unhandled;
    reactor.run_in_background(
        Reactor::BackgroundQueue::Ordered, [] {},
        [self = shared_from_this(), text = std::move(text), is_end] {
          self->handle(text, is_end);
        });
    return !is_end;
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

  void read_events(std::string subscribe) {
    const auto opened = callbacks.open(request(std::move(subscribe)));
    if (!opened) {
      report(opened.error().message, true);
      return;
    }
    master = opened->master;
    for (const auto& [name, value] : opened->events->head().headers) {
      if (same_name(name, "Mesos-Stream-Id")) stream_id = value;
      if (same_name(name, api::PreemptionNotice::kEnabledHeader))
        preemption.enabled = value == "true";
      if (!same_name(name, api::PreemptionNotice::kPriorityMaxHeader)) continue;
      Priority highest = 0;
      const auto read = std::from_chars(value.data(), value.data() + value.size(), highest);
      if (read.ec == std::errc()) preemption.priority_max = highest;
    }
    for (bool wanted = true; wanted;) {
      auto record = opened->events->next();
      wanted = record ? report(*std::move(record), false) : report(record.error().message, true);
    }
  }

  void send_calls(Duration pause) {
    for (std::unique_lock lock(mutex);; calls.pop_front()) {
      changed.wait(lock, [&] { return closed || !calls.empty(); });
      if (closed) return;
      HttpRequest call = request(std::move(calls.front()));
      call.headers.emplace_back("Mesos-Stream-Id", stream_id);
      lock.unlock();
      const auto answer = master.ask(call);
      if (!answer || answer->status != 202) {
        if (answer &&
            answer->status == 403) {  // The stream is ending, and its last event says why.
          lock.lock();
          changed.wait_for(lock, kLastEventWait, [&] { return closed; });
          lock.unlock();
        }
        report(answer ? "a call is answered with status " + std::to_string(answer->status) + ": " +
                            answer->body
                      : answer.error().message,
               true);
        return;
      }
      std::this_thread::sleep_for(std::chrono::nanoseconds(pause.ns));
      lock.lock();
    }
  }

  Reactor& reactor;
  const Callbacks callbacks;

  std::mutex mutex;
  std::condition_variable changed;
  HttpClient master;  // These three are set before the first event, and so before any call.
  std::string stream_id;
  api::PreemptionNotice preemption;
  std::deque<std::string> calls;  // The first one stays while it is sent.
  std::size_t unhandled = 0;
  bool closed = false;
};

MasterStream::MasterStream(Reactor& reactor, std::string subscribe, Callbacks callbacks,
                           Duration pause)
    : shared_(std::make_shared<Shared>(reactor, std::move(callbacks))) {
  std::thread(&Shared::read_events, shared_, std::move(subscribe)).detach();
  std::thread(&Shared::send_calls, shared_, pause).detach();
}

MasterStream::~MasterStream() {
  const std::lock_guard lock(shared_->mutex);
  shared_->closed = true;
  shared_->changed.notify_all();
}

void MasterStream::send(std::string call) {
  const std::lock_guard lock(shared_->mutex);
  shared_->calls.push_back(std::move(call));
  shared_->changed.notify_all();
}

const api::PreemptionNotice& MasterStream::preemption() const { return shared_->preemption; }

bool MasterStream::idle() const {
  const std::lock_guard lock(shared_->mutex);
  return shared_->calls.empty();
}

}  // namespace meseta
