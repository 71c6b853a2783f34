// WhyAnswers is the queue of clients of /why whose answers need more than one step.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>

#include "backends/linux/daemon/why/why_page.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class WhyAnswers {
 public:
  static constexpr std::size_t kWaitingMax = 256;  // Clients.

  // Both must outlive it. It must outlive the run of the reactor.
  WhyAnswers(Reactor& reactor, const MasterSources& sources)
      : reactor_(reactor), sources_(sources) {}

  // The master must be the leader.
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
  [[nodiscard]] bool advance(Question& question);  // True when it is answered.

  Reactor& reactor_;
  const MasterSources& sources_;
  std::deque<Question> waiting_;
};

}  // namespace meseta
