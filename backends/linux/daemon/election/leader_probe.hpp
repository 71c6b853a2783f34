// LeaderProbe lets a standby notice that the leader's process has ended, before the leader's
// election entry in the store expires. The process counts as ended if its address has answered
// before and now refuses connections.
//
// A missing answer proves nothing, because masters are not required to reach each other.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class LeaderProbe {
 public:
  // The probe must exist for as long as the reactor runs.
  LeaderProbe(Reactor& reactor, std::shared_ptr<const Tls> tls)
      : reactor_(reactor), caller_{.tls = std::move(tls)} {}

  // Starts to probe the leader at `address`. An empty address stops the probing.
  void follow(const std::string& address);
  [[nodiscard]] bool has_ended() const { return ended_; }

 private:
  void probe();

  Reactor& reactor_;
  Caller caller_;
  std::string address_;
  // Incremented when the address changes, so that answers from an earlier address are ignored.
  std::uint64_t followed_ = 0;
  bool answered_ = false;
  bool ended_ = false;
};

}  // namespace meseta
