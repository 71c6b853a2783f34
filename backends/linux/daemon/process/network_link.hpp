// A NetworkLink runs the private network for the agents of a process. It applies their master's
// updates, and sends the network's reports to that master.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class MasterNetwork;
class MetricWriter;
class RemoteMaster;

class NetworkLink {
 public:
  // Exactly one of `local_master` and `remote_master` is null. The referenced objects must outlive
  // the link.
  struct Parts {
    Reactor& reactor;
    EventLog& log;
    const DaemonOptions& options;
    std::vector<NodeId> agents;
    MasterNetwork* local_master;
    RemoteMaster* remote_master;
  };

  explicit NetworkLink(Parts parts);
  ~NetworkLink();
  NetworkLink(const NetworkLink&) = delete;
  NetworkLink& operator=(const NetworkLink&) = delete;

  void write(MetricWriter& out) const;

 private:
  void receive(std::string_view bytes);
  void send_report();

  Parts parts_;
  std::shared_ptr<AgentNetwork> network_;
  // The network failure that was last logged, kept so that it is not logged again.
  std::string failure_;
  // The reason last logged for not checking the firewall, kept so that it is not logged again.
  std::string why_unchecked_;
};

}  // namespace meseta
