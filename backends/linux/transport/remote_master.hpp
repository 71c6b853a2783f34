// RemoteMaster is the leading master as the agents of another process see it.
//
// Each time a session is wanted it looks for the leader: among the addresses it was given, and
// where one of those masters redirects it. Only the leader accepts agents.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <vector>

#include "backends/linux/log/event_log.hpp"
#include "backends/linux/net/caller.hpp"
#include "backends/linux/net/frame_stream.hpp"
#include "backends/linux/reactor/reactor.hpp"
#include "backends/linux/transport/session_router.hpp"

namespace meseta {

class RemoteMaster final : public RemotePeer {
 public:
  // `addresses`: see address.hpp; at least one.
  RemoteMaster(Reactor& reactor, SessionRouter& router, EventLog& log,
               std::vector<std::string> addresses, Caller caller,
               Duration silence_max = FrameStream::kSilenceMax);

  [[nodiscard]] NodeId node() const { return node_; }
  void dial(NodeId from) override;
  void watch(NodeId, Duration, std::uint32_t) override {}  // Agents do not watch their master.
  void unwatch() override {}

 private:
  // One search for the leader.
  struct Search {
    NodeId from;
    std::deque<std::string> addresses;  // Not tried yet.
    std::size_t redirects = 0;
    std::string errors;
  };

  void try_next(Search search);
  void report(const std::string& error);

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  std::vector<std::string> addresses_;
  std::string latest_leader_;
  Caller caller_;
  Duration silence_max_;
  std::string process_;       // The name by which the master recognizes this process.
  std::string latest_error_;  // Of the latest search; empty if that found the leader.
  NodeId node_;
};

}  // namespace meseta
