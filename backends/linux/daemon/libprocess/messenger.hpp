// Messenger is the interface through which a daemon sends and receives messages of the v0 protocol.
//
//     driver --POST /ID/NAME, to the daemon's port--> handle() --> the receiver of ID
//     driver <--POST, on a connection that the daemon opens-- Link::send()
//
//   1. A receiver gets a message only if its sender is allowed to claim the address that it gives.
//   2. No callback is called from within link(), send(), or a function of a Link.
//   3. A link delivers its messages in order until it breaks. It is never closed for being idle.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "api/v0/message.hpp"
#include "backends/linux/daemon/libprocess/pid.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class HttpExchange;

class Messenger {
 public:
  struct Incoming {
    Pid from;
    // The receiver's pid as the sender knows it. Drivers drop a reply that comes from any other
    // pid.
    Pid to;
    std::string_view name;
    std::string_view body;
    std::uint32_t peer_ip = 0;
    bool local = false;          // True if the sender runs on this computer.
    bool legacy_format = false;  // True if the message has the format of libmesos 0.21 and earlier.
    std::weak_ptr<HttpExchange> connection;
    bool http_1_0 = false;
  };
  using Receiver = std::function<void(const Incoming&)>;

  // An outgoing connection to a process. When a Link is destroyed, its queued messages are still
  // sent, and then the connection is closed.
  class Link {
   public:
    Link() = default;
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;
    virtual ~Link() = default;

    virtual void send(const api::v0::Message& message) = 0;
  };
  // The callback that reports a broken link. It is called at most once, and never after the link
  // has been destroyed. The callback may destroy the link.
  using Broken = std::function<void(const std::string& why)>;

  Messenger() = default;
  Messenger(const Messenger&) = delete;
  Messenger& operator=(const Messenger&) = delete;
  virtual ~Messenger() = default;

  // Registers `receiver` for the messages to the process `id`, such as `master` or `slave(1)`.
  virtual void receive_at(std::string id, Receiver receiver) = 0;
  // Returns an error unless the sender of `message` may make the daemon connect to `pid`, which the
  // sender has named in the body of the message.
  [[nodiscard]] virtual Result<void> may_claim(const Incoming& message, const Pid& pid) const = 0;
  // Creates a link, which connects when its first message is sent. The link breaks if it exceeds a
  // limit on connections or on queued bytes.
  [[nodiscard]] virtual std::unique_ptr<Link> link(const Pid& from, const Pid& to,
                                                   Broken broken) = 0;
  // Works like link(), but for a process that has not yet authenticated or registered. Such a link
  // does not allow the process to send large messages to the daemon.
  [[nodiscard]] virtual std::unique_ptr<Link> link_untrusted(const Pid& from, const Pid& to,
                                                             Broken broken) = 0;
  // Sends a single message on a new connection, which is closed afterwards.
  virtual void send(const Pid& from, const Pid& to, const api::v0::Message& message) = 0;
  // Records that `message` arrived on the connection of a known client. If there are too many
  // connections, this connection is among the last to be closed.
  virtual void trust(const Incoming& message) = 0;
  // Keeps the incoming connection of `message` from being closed as idle for as long as the
  // returned handle exists. An executor would exit if its connection were closed. Do not call this
  // for a sender that has not registered.
  [[nodiscard]] virtual std::shared_ptr<void> keep_open(const Incoming& message) = 0;
  // Logs and counts a message that is ignored. The protocol has no way to report this to the
  // sender.
  virtual void drop(const Incoming& message, const std::string& why) = 0;
};

}  // namespace meseta
