// StateQueryQueue is the queue of clients that wait for the answer to a StateQuery.
//
// One answer is written at a time, in steps of 0.1 ms between the engine's events. An answer stays
// in memory until its client has read it. While the unread answers take too much memory, other
// clients get status 503.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "backends/linux/daemon/endpoints/operators/state_snapshot.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// The pieces of an answer that the client has not read yet. Pieces are removed from the front as
// they are sent.
using UnreadAnswer = std::shared_ptr<std::deque<std::string>>;

class StateQueryQueue {
 public:
  static constexpr std::size_t kWaitingMax = 256;  // The maximum number of clients in the queue.
  // No new answer is started while the unread answers take more than this many bytes. A single
  // answer may be larger.
  static constexpr std::size_t kUnreadMax = 256U << 20U;

  struct Request {
    api::StateQuery query = api::StateQuery::State;
    api::Encoding encoding = api::Encoding::Json;
    Subject client;
    std::shared_ptr<HttpExchange> exchange;
    // These callbacks are set only for SUBSCRIBE. `begun` is called at the instant at which the
    // snapshot is taken. `written` receives the finished text and must answer the exchange; it is
    // not called if the request is refused.
    std::function<void()> begun;
    std::function<void(UnreadAnswer)> written;
  };

  // Both arguments must outlive this object, and this object must exist as long as the reactor
  // runs.
  StateQueryQueue(Reactor& reactor, const MasterSources& sources)
      : reactor_(reactor), sources_(sources) {}

  void add(Request request);

 private:
  void step();
  // Does one step of work on the request. Returns true when the request has been answered.
  [[nodiscard]] bool advance(const Request& request);
  [[nodiscard]] std::size_t unread_bytes();

  Reactor& reactor_;
  const MasterSources& sources_;
  std::deque<Request> waiting_;
  // These three fields hold the progress of the request at the front of the queue. The tasks are
  // copied first, and then the snapshot is taken.
  std::optional<Epoch> epoch_;
  std::optional<PresentTasks> tasks_;
  std::optional<StateSnapshot> snapshot_;
  std::vector<UnreadAnswer::weak_type> unread_;
};

// Returns a 503 response with the message `why`, and a Retry-After header of one second.
[[nodiscard]] HttpResponse try_again(const std::string& why);

}  // namespace meseta
