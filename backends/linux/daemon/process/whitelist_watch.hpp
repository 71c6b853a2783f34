// WhitelistWatch calls a callback when an operator has changed the whitelist of agents.
//
// It reads the whitelist every few seconds in the background. While reading fails, the previous
// whitelist stays in use.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

using ReadWhitelist = std::function<Result<std::vector<Text>>()>;

class WhitelistWatch {
 public:
  using Changed = std::function<void(const std::vector<Text>&)>;
  struct Options {
    ReadWhitelist read;
    std::vector<Text> known;  // The whitelist with which the master begins.
    Duration interval = seconds(5);
  };

  // `reactor` and `log` must outlive the watch. The watch must stay alive for as long as the
  // reactor runs.
  WhitelistWatch(Reactor& reactor, EventLog& log, Changed changed, Options options);

 private:
  void read_later();
  void update(Result<std::vector<Text>> read);

  Reactor& reactor_;
  EventLog& log_;
  Changed changed_;
  Options options_;
  std::string latest_error_;  // The error of the latest read, or empty if that read succeeded.
};

}  // namespace meseta
