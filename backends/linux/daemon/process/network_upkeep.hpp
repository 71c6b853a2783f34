// NetworkUpkeep looks after the networks of containers while their agent runs.
//
// It removes networks again whose removal has failed, at growing intervals. And it warns if
// containers in CNI networks cannot use the name servers of the host.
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

  // Both must outlive it.
  NetworkUpkeep(Reactor& reactor, EventLog& log) : reactor_(reactor), log_(log) {}

  // `works`: the folders of the agents.
  void start(std::vector<std::string> works, bool has_cni);

 private:
  struct Retry {
    Time due;
    Duration wait = kInterval;
  };

  void look();
  // One at a time, as a plugin can hang.
  void remove_next();

  Reactor& reactor_;
  EventLog& log_;
  std::vector<std::string> works_;
  bool has_cni_ = false;
  std::string name_servers_;            // As they were at the last look.
  std::map<std::string, Retry> stuck_;  // By the network's folder.
};

}  // namespace meseta
