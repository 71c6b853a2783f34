// LocalSubscriptions connects the namespaces to the master's scheduler API inside the process,
// without a network connection.
//
// The calls of a namespace are served between the turns of the master, one at a time. So a
// namespace that launches thousands of instances delays another framework's call by at most one of
// its own calls.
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
  using Listener = std::function<void(std::vector<SubscriptionEvent>)>;

  LocalSubscriptions(Reactor& reactor, SchedulerEndpoint& endpoint, Duration drain_delay,
                     Listener listener);
  ~LocalSubscriptions();  // Ends all subscriptions.
  LocalSubscriptions(const LocalSubscriptions&) = delete;
  LocalSubscriptions& operator=(const LocalSubscriptions&) = delete;

  void send(SubscriptionCall call);

 private:
  class Client;

  void queue_event(SubscriptionEvent event);

  Reactor& reactor_;
  SchedulerEndpoint& endpoint_;
  Duration drain_delay_;
  Listener listener_;
  std::map<std::uint64_t, std::shared_ptr<Client>> clients_;
  // The events that have not been passed to `listener_` yet.
  std::shared_ptr<std::vector<SubscriptionEvent>> events_;
};

}  // namespace meseta
