// LinkPool is the outgoing connections of the v0 protocol, within their limits.
//
//   1. Each link has a connection of its own: mesos-go takes the sender of a connection's first
//      message for that of all.
//   2. If there are too many connections, a new link replaces the oldest link that is closing. Any
//      stranger can cause closing links.
//   3. If all queues together are too long, the link with the longest queue breaks.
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
  enum class Peer : std::uint8_t { Known, Stranger };

  // Without `tls` connections are plain. Links may outlive the pool, and then do nothing.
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
  // Ends another connection in favour of this one, if one can be spared.
  [[nodiscard]] bool make_room(const Channel& channel, bool at_its_address);
  void unlink(Channel& channel);
  void close(Channel& channel);
  void end(Channel& channel, const std::string& why);
  void log_end(const Channel& channel, const std::string& why);

  Reactor& reactor_;
  EventLog& log_;
  V0Options options_;
  std::shared_ptr<const Tls> tls_;
  Channels channels_;                    // Those that have not ended, the oldest first.
  std::map<Pid, std::size_t> links_to_;  // Known peers only.
  std::map<std::uint32_t, std::size_t> connections_to_;  // By Channel::host().
  std::size_t connections_ = 0;
  std::size_t unsent_bytes_ = 0;
  std::uint64_t messages_ = 0;
  std::uint64_t broken_ = 0;
  LineLimit lines_{100, seconds(1)};
};

}  // namespace meseta
