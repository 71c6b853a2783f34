// AgentNetwork is the private network in a process with agents. It keeps the router as the master
// says, in a thread of its own, and reports how far it has come.
//
// The router exists while any namespace uses the network. Without a master, and without this
// process, it goes on as it is. Its folder has the table, so that the next process knows the peers
// and the namespaces that a new leader cannot tell.
//
// All functions are thread-safe.
#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "engine/resources/ranges.hpp"
#include "services/network/network_messages.hpp"

namespace meseta {

struct ContainerPlan;

namespace private_network {
class RouterKeeper;
}

class AgentNetwork {
 public:
  struct Options {
    std::string work;        // Of the process.
    std::uint16_t port = 0;  // For the tunnel.
    std::vector<Range> offered_ports;
    std::string obstacle;            // What the flags of the agent rule out. Empty: nothing.
    std::function<void()> reported;  // The report has changed. It is called in another thread.
  };

  AgentNetwork();
  ~AgentNetwork();
  AgentNetwork(const AgentNetwork&) = delete;
  AgentNetwork& operator=(const AgentNetwork&) = delete;

  void start(Options options);
  void stop();

  void receive(services::NetworkUpdate update);
  // Leaves the private network soon, until a master sends a table again.
  void withdraw();
  [[nodiscard]] services::NetworkReport report() const;
  [[nodiscard]] bool is_slow() const;  // Its tunnel is wireguard-go.

  // Stores a Membership in the folder of a new network. A launch can come before the update that
  // has its address, so it waits for that.
  [[nodiscard]] Result<void> admit(const ContainerPlan& plan);

  // For a process that has ended for good.
  static void remove(const std::string& work);

 private:
  void work();

  Options options_;
  std::unique_ptr<private_network::RouterKeeper> keeper_;  // Null if there is an obstacle.
  std::mutex keeper_mutex_;
  std::condition_variable applied_;
  mutable std::mutex mutex_;  // For the rest. It is never held for long.
  std::condition_variable received_;
  std::vector<services::NetworkUpdate> updates_;
  services::NetworkReport report_;
  bool is_slow_ = false;
  bool withdraws_ = false;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace meseta
