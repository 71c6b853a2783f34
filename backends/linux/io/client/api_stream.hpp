// An ApiStream is one subscription to the scheduler API or the executor API, in protobuf: the
// events from a daemon, and the calls that belong to them.
//
//     the thread of run()    open --> received, received, ... --> returns why it has ended
//     a thread of its own             calls, on a second connection --> answered, answered, ...
//
//   1. Calls arrive in order. All that wait leave together, when the earlier ones are answered.
//   2. No call arrives twice. One that fails ends the subscription. But see `substitutes`.
//   3. When run() returns, both connections are closed, and no callback runs or follows.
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
    bool pipelined = true;  // If false, each call waits for the answer to the call before.
    Duration pause;         // After the answers to the calls that have left together.
  };
  struct Opened {
    std::unique_ptr<RecordStream> events;  // With status 200.
    HttpClient server;                     // For the calls, which go where the events come from.
  };
  struct Callbacks {
    std::function<Result<Opened>(const HttpRequest& subscribe)> open;
    // While it blocks, no event is read, but calls go on.
    std::function<void(std::string record)> received;
    // For a status other than 2xx. It must not block. Unset or false: the subscription ends.
    std::function<bool(const std::string& call, const HttpResponse& answer)> refused;
    // If set, the subscription outlasts a failed connection for calls and the statuses 429 and 5xx,
    // for the timeout of an answer. The calls are repeated from the first that has failed. A call
    // that may have arrived is replaced by the calls that this function returns. It must not block.
    std::function<std::vector<std::string>(const std::string& call)> substitutes;
  };
  struct End {
    std::string why;
    std::vector<std::string> undelivered;  // Calls that have certainly had no effect.
  };

  static constexpr const char* kStreamIdHeader = "Mesos-Stream-Id";
  // Empty if the daemon has given none.
  [[nodiscard]] static std::string stream_id(const RecordStream& events);

  explicit ApiStream(Options options);
  ~ApiStream();  // Not during run().
  ApiStream(const ApiStream&) = delete;
  ApiStream& operator=(const ApiStream&) = delete;

  // Once.
  End run(std::string subscribe, const Callbacks& callbacks);
  // Only in `received`: how long the daemon can be silent from now on.
  void set_timeout(Duration timeout);
  // Makes run() return at once, or when its present callback has. Calls that wait are not sent.
  void close();

  // Does not block. False: the subscription has ended, and End does not list the call.
  bool send(std::string call);
  // Blocks while 64 MiB of calls are unanswered. This bounds the queue of send().
  void wait_for_room();
  // Whether all calls are answered. It waits for that, at most for `patience` or until the end.
  [[nodiscard]] bool drained(Duration patience = {});

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace meseta
