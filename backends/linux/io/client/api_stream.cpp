#include "backends/linux/io/client/api_stream.hpp"

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <iterator>
#include <mutex>
#include <thread>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/io/net/request_pipeline.hpp"

namespace meseta {

namespace {

bool is_transient(const HttpResponse& answer) {
  return answer.status == 429 || answer.status >= 500;
}

bool may_have_arrived(const RequestPipeline::Outcome& outcome, std::size_t call) {
  if (call >= outcome.answers.size()) return outcome.may_be_handled;
  const HttpResponse& answer = outcome.answers[call];
  if (answer.status == 503 && api::classify_error(answer.body) == ErrorKind::Unavailable)
    return false;
  // A 5xx status may come from a proxy that failed after it had forwarded the call.
  return answer.status / 100 == 2 || answer.status >= 500;
}

}  // namespace

struct ApiStream::State {
  using Clock = std::chrono::steady_clock;

  static constexpr std::size_t kUnansweredBytesMax = 64U << 20U;
  static constexpr std::size_t kBatchMax = 4'096;  // The maximum number of calls in one batch.
  static constexpr std::size_t kBatchBytesMax = 1U << 20U;
  static constexpr std::chrono::seconds kLastEventWait{2};
  static constexpr Clock::duration kRepeatPauseMin = std::chrono::milliseconds(20);
  static constexpr Clock::duration kRepeatPauseMax = std::chrono::seconds(1);

  explicit State(Options given) : options(std::move(given)) {}

  static std::size_t weight(const std::string& call) { return sizeof(std::string) + call.size(); }

  [[nodiscard]] HttpRequest request(std::string body) const {
    return {.method = "POST",
            .path = options.path,
            .headers = {{"Content-Type", "application/x-protobuf"},
                        {"Accept", "application/x-protobuf"}},
            .body = std::move(body)};
  }

  // Ends the subscription. If it is called more than once, the first reason is kept.
  void close(const std::string& why) {
    const std::lock_guard lock(mutex);
    if (std::exchange(closed, true)) return;
    end.why = why;
    if (events != nullptr) events->interrupt();
    if (pipeline != nullptr) pipeline->interrupt();
    added.notify_all();
    changed.notify_all();
  }

  bool is_closed() {
    const std::lock_guard lock(mutex);
    return closed;
  }

  void sleep_for(std::chrono::nanoseconds span) {
    std::unique_lock lock(mutex);
    changed.wait_for(lock, span, [this] { return closed; });
  }

  void serve(const Opened& opened, const Callbacks& callbacks) {
    HttpRequest call = request("");
    if (const std::string id = stream_id(*opened.events); !id.empty()) {
      call.headers.emplace_back(kStreamIdHeader, id);
    }
    RequestPipeline calls({opened.events->address(), opened.server.caller(), std::move(call),
                           opened.server.timeouts().answer});
    {
      const std::lock_guard lock(mutex);
      events = opened.events.get();
      pipeline = &calls;
    }
    std::thread sender([&] { send_calls(callbacks, opened.server.timeouts().answer); });
    while (!is_closed()) {
      auto record = events->next();
      record ? callbacks.received(*std::move(record)) : close(record.error().message);
    }
    sender.join();
    const std::lock_guard lock(mutex);
    events = nullptr;
    pipeline = nullptr;
  }

  // Waits for queued calls and takes the next batch of them from the queue. Returns an empty batch
  // once the subscription has ended.
  std::vector<std::string> next_batch() {
    std::unique_lock lock(mutex);
    added.wait(lock, [this] { return closed || !waiting.empty(); });
    std::vector<std::string> batch;
    const std::size_t count = std::min(waiting.size(), options.pipelined ? kBatchMax : 1);
    for (std::size_t bytes = 0; !closed && batch.size() < count && bytes < kBatchBytesMax;) {
      bytes += batch.emplace_back(std::move(waiting.front())).size();
      waiting.pop_front();
    }
    return batch;
  }

  void send_calls(const Callbacks& callbacks, Duration patience) {
    // The time of the first attempt to send the call that is at the front of the queue.
    Clock::time_point since;
    bool repeats = false;
    for (auto batch = next_batch(); !batch.empty(); batch = next_batch()) {
      if (!repeats) since = Clock::now();
      const RequestPipeline::Outcome outcome = pipeline->ask(batch);
      const std::size_t taken = process_answers(batch, outcome, callbacks);
      const HttpResponse* const refusal =
          taken < outcome.answers.size() ? &outcome.answers[taken] : nullptr;
      if (refusal == nullptr && outcome.error.empty()) {
        repeats = false;
        if (options.pause > Duration()) sleep_for(std::chrono::nanoseconds(options.pause.ns));
        continue;
      }
      if (taken > 0) since = Clock::now();
      const Clock::duration spent = Clock::now() - since;
      if (!callbacks.substitutes || (refusal != nullptr && !is_transient(*refusal)) ||
          spent >= std::chrono::nanoseconds(patience.ns)) {
        return refusal != nullptr ? close_for(*refusal) : close(outcome.error);
      }
      sleep_for(std::clamp(spent, kRepeatPauseMin, kRepeatPauseMax));
      const std::lock_guard lock(mutex);
      repeats = !waiting.empty();
    }
  }

  void close_for(const HttpResponse& refusal) {
    // Status 403 means that the daemon is ending the stream. Wait for its last event, which gives
    // the reason.
    if (refusal.status == 403) sleep_for(kLastEventWait);
    close("a call failed with status " + std::to_string(refusal.status) + ": " + refusal.body);
  }

  // Processes the answers to `batch`, and returns the number of calls at its start that are done.
  // Each later call is queued again if it cannot have arrived. Otherwise its substitutes, if any,
  // are queued.
  std::size_t process_answers(std::vector<std::string>& batch,
                              const RequestPipeline::Outcome& outcome, const Callbacks& callbacks) {
    std::size_t taken = 0;
    std::size_t settled = 0;
    for (const HttpResponse& answer : outcome.answers) {
      if (answer.status / 100 != 2 &&
          !(callbacks.refused && callbacks.refused(batch[taken], answer)))
        break;
      settled += weight(batch[taken++]);
    }
    std::vector<std::string> again;
    std::size_t more = 0;
    for (std::size_t i = taken; i < batch.size(); ++i) {
      if (!may_have_arrived(outcome, i)) {
        again.push_back(std::move(batch[i]));
      } else if (callbacks.substitutes && !is_closed()) {
        settled += weight(batch[i]);
        for (std::string& call : callbacks.substitutes(batch[i])) {
          more += weight(again.emplace_back(std::move(call)));
        }
      }
    }
    const std::lock_guard lock(mutex);
    std::move(again.rbegin(), again.rend(), std::front_inserter(waiting));
    unanswered_bytes = unanswered_bytes + more - settled;
    changed.notify_all();
    return taken;
  }

  const Options options;
  std::mutex mutex;
  std::condition_variable added;
  std::condition_variable changed;
  RecordStream* events = nullptr;  // `events` and `pipeline` are set only while serve() runs.
  RequestPipeline* pipeline = nullptr;
  std::deque<std::string> waiting;
  // The total weight() of the calls that have not been answered, including calls that were lost.
  std::size_t unanswered_bytes = 0;
  bool closed = false;
  End end;
};

std::string ApiStream::stream_id(const RecordStream& events) {
  for (const auto& [name, value] : events.head().headers) {
    if (equals_ignoring_case(name, kStreamIdHeader)) return value;
  }
  return "";
}

ApiStream::ApiStream(Options options) : state_(std::make_unique<State>(std::move(options))) {}

ApiStream::~ApiStream() = default;

ApiStream::End ApiStream::run(std::string subscribe, const Callbacks& callbacks) {
  State& state = *state_;
  if (!state.is_closed()) {
    const auto opened = callbacks.open(state.request(std::move(subscribe)));
    opened ? state.serve(*opened, callbacks) : state.close(opened.error().message);
  }
  const std::lock_guard lock(state.mutex);
  std::move(state.waiting.begin(), state.waiting.end(), std::back_inserter(state.end.undelivered));
  return std::move(state.end);
}

void ApiStream::set_timeout(Duration timeout) { state_->events->set_timeout(timeout); }

void ApiStream::close() { state_->close("closed"); }

bool ApiStream::send(std::string call) {
  {
    const std::lock_guard lock(state_->mutex);
    state_->unanswered_bytes += State::weight(call);
    if (state_->closed) return false;
    state_->waiting.push_back(std::move(call));
  }
  state_->added.notify_one();
  return true;
}

void ApiStream::wait_for_room() {
  std::unique_lock lock(state_->mutex);
  state_->changed.wait(lock, [this] {
    return state_->closed || state_->unanswered_bytes < State::kUnansweredBytesMax;
  });
}

bool ApiStream::drained(Duration patience) {
  std::unique_lock lock(state_->mutex);
  if (patience > Duration()) {
    state_->changed.wait_for(lock, std::chrono::nanoseconds(patience.ns),
                             [this] { return state_->closed || state_->unanswered_bytes == 0; });
  }
  return state_->unanswered_bytes == 0;
}

}  // namespace meseta
