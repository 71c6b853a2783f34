// ChangeRequests processes the POST requests under /services that change a namespace.
//
//     read the body --> copy the state --> check the rights --> change, unless the copy is stale
//
// The requests for one namespace are processed one after another. Steps whose cost grows with the
// size of a file or a state run in the background, one step at a time.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "backends/linux/services/master/cluster_services.hpp"
#include "backends/linux/services/master/sensitive_values.hpp"
#include "backends/linux/services/master/services_caller.hpp"
#include "backends/linux/services/master/services_request.hpp"

namespace meseta {

class Master;

class ChangeRequests {
 public:
  struct Request {
    ServicesCaller caller;
    std::string space;
    std::string verb;
    std::string body;
  };

  ChangeRequests(Reactor& reactor, ClusterServices& cluster, const Master& master,
                 FindKeyAgreement key_agreement)
      : reactor_(reactor),
        cluster_(cluster),
        master_(master),
        key_agreement_(std::move(key_agreement)) {}

  void add(Request asked, const std::shared_ptr<HttpExchange>& exchange);

 private:
  struct Work;
  using Job = std::shared_ptr<Work>;
  using Step = std::function<void()>;

  void begin(const Job& job);
  void copy(const Job& job);
  void change(const Job& job);
  void on_outcome(const Job& job, const ChangeOutcome& outcome);
  void hand_over(const Job& job);
  void finish(const Job& job, HttpResponse answer);
  void in_background(Step work, Step done);
  void run_next_step();

  Reactor& reactor_;
  ClusterServices& cluster_;
  const Master& master_;
  FindKeyAgreement key_agreement_;
  // The queue of requests for each namespace. The first request of a queue is being processed.
  std::map<std::string, std::deque<std::pair<Job, std::shared_ptr<HttpExchange>>>> queues_;
  std::deque<std::pair<Step, Step>> steps_;
  std::size_t count_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace meseta
