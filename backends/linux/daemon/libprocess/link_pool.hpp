// LinkPool manages the outgoing connections of the v0 protocol, and enforces their limits.
//
//   1. Each link has its own connection, because mesos-go assumes that all messages on a connection
//      come from the sender of the first message.
//   2. If there are too many connections, a new link replaces the oldest link that is closing. This
//      matters because any unregistered sender can cause links that are closing.
//   3. If the send queues together exceed their limit, the link with the longest queue breaks.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <string>

#include "backends/linux/daemon/libprocess/messenger.hpp"
#include "backends/linux/daemon/libprocess/v0_options.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/log/line_limit.hpp"
#include "backends/linux/io/net/tls.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class MetricWriter;

class LinkPool {
 public:
  enum class Peer : std::uint8_t { Known, Untrusted };

  // If `tls` is null, connections are not encrypted. A link may outlive the pool, and then does
  // nothing.
  LinkPool(Reactor& reactor, EventLog& log, V0Options options, std::shared_ptr<const Tls> tls);
  ~LinkPool();
  LinkPool(const LinkPool&) = delete;
  LinkPool& operator=(const LinkPool&) = delete;

  [[nodiscard]] std::unique_ptr<Messenger::Link> link(const Pid& from, const Pid& to, Peer peer,
                                                      Messenger::Broken broken);
  void send(const Pid& from, const Pid& to, const api::v0::Message& message);
  [[nodiscard]] bool knows(const Pid& pid) const { return links_to_.contains(pid); }
  void write_metrics(MetricWriter& out) const;

 private:
  struct Channel;
  class Handle;
  using Channels = std::list<std::shared_ptr<Channel>>;

  [[nodiscard]] std::shared_ptr<Channel> add(const Pid& from, const Pid& to);
  void write(Channel& channel, const api::v0::Message& message);
  [[nodiscard]] Result<void> connect(Channel& channel);
  // Ends the oldest closing connection, so that `channel` can connect. If `at_its_address` is true,
  // only connections to the same host are considered. Returns false if no connection was ended.
  [[nodiscard]] bool make_room(const Channel& channel, bool at_its_address);
  void unlink(Channel& channel);
  void close(Channel& channel);
  void end(Channel& channel, const std::string& why);
  void log_end(const Channel& channel, const std::string& why);

  Reactor& reactor_;
  EventLog& log_;
  V0Options options_;
  std::shared_ptr<const Tls> tls_;
  Channels channels_;                    // The channels that have not ended, oldest first.
  std::map<Pid, std::size_t> links_to_;  // The number of links to each known peer.
  // The number of connections to each host, keyed by Channel::host().
  std::map<std::uint32_t, std::size_t> connections_to_;
  std::size_t connections_ = 0;
  std::size_t unsent_bytes_ = 0;
  std::uint64_t messages_ = 0;
  std::uint64_t broken_ = 0;
  LineLimit lines_{100, seconds(1)};
};

}  // namespace meseta
