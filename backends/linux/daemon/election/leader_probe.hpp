// LeaderProbe is how a standby notices that the process of the leader has ended, before its
// election entry in the store ends: its address has answered, and now refuses connections.
//
// Silence proves nothing, as masters need not reach each other.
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
  // It must exist as long as the reactor runs.
  LeaderProbe(Reactor& reactor, std::shared_ptr<const Tls> tls)
      : reactor_(reactor), caller_{.tls = std::move(tls)} {}

  void follow(const std::string& address);  // Empty: none.
  [[nodiscard]] bool has_ended() const { return ended_; }

 private:
  void ask();

  Reactor& reactor_;
  Caller caller_;
  std::string address_;
  std::uint64_t followed_ = 0;  // Counts the addresses.
  bool answered_ = false;
  bool ended_ = false;
};

}  // namespace meseta
