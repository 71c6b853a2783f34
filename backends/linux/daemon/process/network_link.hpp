// A NetworkLink runs the private network of a process with agents, and connects it to their master.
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
  // One of the two masters is null. All must outlive the link.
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
  std::string failure_;        // As it was logged.
  std::string why_unchecked_;  // As it was logged.
};

}  // namespace meseta
