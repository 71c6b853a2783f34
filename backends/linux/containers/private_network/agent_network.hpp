// AgentNetwork runs the private network for an agent process. In its own thread, it applies the
// master's updates to the router (router.hpp), and reports how far it has got.
//
// The router exists as long as any namespace of services uses the network. It keeps working
// unchanged without a master, and even without this process. The table of the network is stored in
// the router's folder, so that a restarted agent knows the peers and namespaces that a new leader
// cannot tell it about.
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
    std::string work;        // The work folder of the agent process.
    std::uint16_t port = 0;  // The UDP port of the tunnel.
    std::vector<Range> offered_ports;
    // The reason why the agent's flags rule out the private network, or empty if they do not.
    std::string problem;
    // Called whenever the result of report() has changed. The call comes from the network's thread.
    std::function<void()> on_report_changed;
  };

  AgentNetwork();
  ~AgentNetwork();
  AgentNetwork(const AgentNetwork&) = delete;
  AgentNetwork& operator=(const AgentNetwork&) = delete;

  void start(Options options);
  void stop();

  void receive(services::NetworkUpdate update);
  // Asks the thread to leave the private network. The agent rejoins when a master sends a table
  // again.
  void withdraw();
  [[nodiscard]] services::NetworkReport report() const;
  // Returns true if the tunnel runs in user space with wireguard-go, which is slower than the
  // kernel.
  [[nodiscard]] bool is_slow() const;

  // Stores a Membership in the folder of a new container's network. A launch can arrive before the
  // update that assigns the container's address, so the call waits up to 20 seconds for that
  // update.
  [[nodiscard]] Result<void> admit(const ContainerPlan& plan);

  // Removes the router of the agent with the work folder `work`. Use it only if that agent has been
  // stopped permanently.
  static void remove(const std::string& work);

 private:
  void work();

  Options options_;
  // Maintains the router. It is null if this agent cannot run the private network.
  std::unique_ptr<private_network::RouterKeeper> keeper_;
  std::mutex keeper_mutex_;
  std::condition_variable applied_;
  mutable std::mutex mutex_;  // Protects the members below. It is never held for long.
  std::condition_variable received_;
  std::vector<services::NetworkUpdate> updates_;
  services::NetworkReport report_;
  bool is_slow_ = false;
  bool withdraw_requested_ = false;
  bool stopping_ = false;
  std::thread thread_;
};

}  // namespace meseta
