// WhyRequestQueue answers requests for /why. A request that cannot be answered in one step is
// queued, and computed in steps between the engine's events.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>

#include "backends/linux/daemon/why/why_page.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class WhyRequestQueue {
 public:
  static constexpr std::size_t kWaitingMax = 256;  // The maximum number of clients in the queue.

  // Both arguments must outlive this object, and this object must exist as long as the reactor
  // runs.
  WhyRequestQueue(Reactor& reactor, const MasterSources& sources)
      : reactor_(reactor), sources_(sources) {}

  // Answers a request for /why, either immediately or later. The master must be the leader.
  void add(const HttpRequest& request, Subject client, std::shared_ptr<HttpExchange> exchange);

 private:
  struct Question {
    HttpRequest request;
    Subject client;
    std::shared_ptr<HttpExchange> exchange;
    Epoch epoch;
    Diagnoses diagnoses;
  };

  void step();
  // Does one step of work on the question. Returns true when the question has been answered.
  [[nodiscard]] bool advance(Question& question);

  Reactor& reactor_;
  const MasterSources& sources_;
  std::deque<Question> waiting_;
};

}  // namespace meseta
