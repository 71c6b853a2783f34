// LocalSubscriptions are the namespaces as clients of the scheduler API, without a connection.
//
// Their calls are served between the turns of the master, one at a time. So a namespace that
// launches thousands of instances delays the call of another framework by one of its own at most.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <vector>

#include "backends/linux/daemon/endpoints/scheduler_endpoint.hpp"
#include "backends/linux/services/master/thread_messages.hpp"

namespace meseta {

class LocalSubscriptions {
 public:
  using Hear = std::function<void(std::vector<SubscriptionEvent>)>;

  LocalSubscriptions(Reactor& reactor, SchedulerEndpoint& endpoint, Duration drain_delay,
                     Hear hear);
  ~LocalSubscriptions();  // Ends all of them.
  LocalSubscriptions(const LocalSubscriptions&) = delete;
  LocalSubscriptions& operator=(const LocalSubscriptions&) = delete;

  void send(SubscriptionCall call);

 private:
  class Client;

  void tell(SubscriptionEvent event);

  Reactor& reactor_;
  SchedulerEndpoint& endpoint_;
  Duration drain_delay_;
  Hear hear_;
  std::map<std::uint64_t, std::shared_ptr<Client>> clients_;
  std::shared_ptr<std::vector<SubscriptionEvent>> events_;  // Not passed on yet.
};

}  // namespace meseta
