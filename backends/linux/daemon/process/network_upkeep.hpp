// NetworkUpkeep maintains the networks of containers while their agent runs.
//
// It retries the removal of networks whose removal has failed, at growing intervals. It also warns
// if containers in CNI networks cannot use the host's name servers.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class NetworkUpkeep {
 public:
  static constexpr Duration kInterval = seconds(5);
  static constexpr Duration kRetryMax = minutes(10);

  // `reactor` and `log` must outlive this object.
  NetworkUpkeep(Reactor& reactor, EventLog& log) : reactor_(reactor), log_(log) {}

  // Starts the periodic checks. `works` lists the work folders of the agents.
  void start(std::vector<std::string> works, bool has_cni);

 private:
  struct Retry {
    Time due;
    Duration wait = kInterval;
  };

  void check();
  // Retries the removal of the network that is due next. Only one removal runs at a time, because a
  // CNI plugin can hang.
  void remove_next();

  Reactor& reactor_;
  EventLog& log_;
  std::vector<std::string> work_folders_;
  bool has_cni_ = false;
  // The host's name servers at the last check, kept so that the warning is logged only after a
  // change.
  std::string name_servers_;
  // The networks whose removal has failed, keyed by the network's folder.
  std::map<std::string, Retry> failed_removals_;
};

}  // namespace meseta
