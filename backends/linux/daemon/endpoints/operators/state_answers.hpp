// StateAnswers is the queue of clients that wait for the answer to a StateQuery.
//
// One answer is written at a time, a tenth of a millisecond between the engine's events. It stays
// in memory until its client has read it. While too much is unread, other clients get 503.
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

// What a client has not read of its answer. It takes the pieces from the front.
using UnreadAnswer = std::shared_ptr<std::deque<std::string>>;

class StateAnswers {
 public:
  static constexpr std::size_t kWaitingMax = 256;         // Clients.
  static constexpr std::size_t kUnreadMax = 256U << 20U;  // Bytes. One answer can exceed it.

  struct Request {
    api::StateQuery query = api::StateQuery::State;
    api::Encoding encoding = api::Encoding::Json;
    Subject client;
    std::shared_ptr<HttpExchange> exchange;
    // For a subscriber. The first is called at the instant of the snapshot. The second gets the
    // text and answers the exchange; it is not called if the request is refused.
    std::function<void()> begun;
    std::function<void(UnreadAnswer)> written;
  };

  // Both must outlive it. It must outlive the run of the reactor.
  StateAnswers(Reactor& reactor, const MasterSources& sources)
      : reactor_(reactor), sources_(sources) {}

  void add(Request request);

 private:
  void step();
  [[nodiscard]] bool advance(const Request& request);  // True when the request is answered.
  [[nodiscard]] std::size_t unread_bytes();

  Reactor& reactor_;
  const MasterSources& sources_;
  std::deque<Request> waiting_;
  // For the first that waits. The tasks are copied before the instant of the snapshot.
  std::optional<Epoch> epoch_;
  std::optional<PresentTasks> tasks_;
  std::optional<StateSnapshot> snapshot_;
  std::vector<UnreadAnswer::weak_type> unread_;
};

// Status 503, with the header that tells the client to try again.
[[nodiscard]] HttpResponse try_again(const std::string& why);

}  // namespace meseta
