// An ApiStream is one subscription to the scheduler API or the executor API, encoded in protobuf.
// It receives the events from a daemon, and sends the calls that belong to the subscription.
//
//     the thread of run()    open --> received, received, ... --> returns why the stream ended
//     a second thread                 sends the calls on a second connection, and reads the answers
//
//   1. Calls arrive in order. Waiting calls are sent as one batch once the previous batch has been
//      answered.
//   2. No call arrives twice, and a failed call ends the subscription. Callbacks::refused and
//      Callbacks::substitutes can make exceptions to this rule.
//   3. When run() returns, both connections are closed, and no callback is running or will run.
//
// All functions are thread-safe, and no lock is held during a callback.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/net/http_client.hpp"

namespace meseta {

class ApiStream {
 public:
  struct Options {
    std::string path = "/api/v1/scheduler";
    // If true, calls are sent in batches. If false, each call is sent only after the previous call
    // has been answered.
    bool pipelined = true;
    // How long to wait after a batch of calls has been answered, before the next batch is sent.
    Duration pause;
  };
  struct Opened {
    // The stream of events. Its response must have the status 200.
    std::unique_ptr<RecordStream> events;
    // The client whose credentials and timeouts are used for the calls. The calls go to the address
    // from which the events come.
    HttpClient server;
  };
  struct Callbacks {
    std::function<Result<Opened>(const HttpRequest& subscribe)> open;
    // Called for each event. While this callback blocks, no further event is read, but calls are
    // still sent.
    std::function<void(std::string record)> received;
    // Called when a call is answered with a status other than 2xx. Returns true to drop that call
    // and continue. If it returns false or is not set, the call has failed, which normally ends the
    // subscription. It must not block.
    std::function<bool(const std::string& call, const HttpResponse& answer)> refused;
    // If this function is set, the subscription survives when the connection for calls fails or a
    // call gets the status 429 or 5xx. The calls are then retried, beginning with the first failed
    // call, for as long as the answer timeout. A call that may already have arrived is passed to
    // this function, and the calls that it returns are sent in its place. It must not block.
    std::function<std::vector<std::string>(const std::string& call)> substitutes;
  };
  struct End {
    std::string why;
    // The calls that were passed to send() but certainly had no effect.
    std::vector<std::string> undelivered;
  };

  static constexpr const char* kStreamIdHeader = "Mesos-Stream-Id";
  // Returns the stream id from the response headers of `events`, or an empty string if the daemon
  // sent no id.
  [[nodiscard]] static std::string stream_id(const RecordStream& events);

  explicit ApiStream(Options options);
  ~ApiStream();  // Must not be called while run() is running.
  ApiStream(const ApiStream&) = delete;
  ApiStream& operator=(const ApiStream&) = delete;

  // Sends the `subscribe` call, and then delivers events until the subscription ends. May be called
  // only once.
  End run(std::string subscribe, const Callbacks& callbacks);
  // Sets how long the daemon may stay silent from now on. May be called only from within
  // Callbacks::received.
  void set_timeout(Duration timeout);
  // Makes run() return immediately, or as soon as the callback that it is running has returned.
  // Calls that are still queued are not sent.
  void close();

  // Queues a call without blocking. Returns false if the subscription has already ended. In that
  // case the call is not listed in End::undelivered.
  bool send(std::string call);
  // Blocks while at least 64 MiB of calls are unanswered. Callers use it to bound the queue of
  // send().
  void wait_for_room();
  // Returns true if all calls have been answered. Waits for the answers for at most `patience`, and
  // stops waiting when the subscription ends.
  [[nodiscard]] bool drained(Duration patience = {});

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace meseta
