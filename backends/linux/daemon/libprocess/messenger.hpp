// Messenger is how a daemon sends and receives the messages of the v0 protocol.
//
//     driver --POST /ID/NAME, to the daemon's port--> handle() --> the receiver of ID
//     driver <--POST, on a connection that the daemon opens-- Link::send()
//
//   1. A receiver gets only messages whose sender may claim its address.
//   2. No callback is called from within link(), send(), or a function of a Link.
//   3. The messages of a link arrive in order, until it breaks. It is never closed for being idle.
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
    Pid to;  // As the sender knows it. Drivers drop a reply that comes from any other.
    std::string_view name;
    std::string_view body;
    std::uint32_t peer_ip = 0;
    bool local = false;   // The sender is on this computer.
    bool oldest = false;  // It has the form of libmesos 0.21 and earlier.
    std::weak_ptr<HttpExchange> connection;
    bool http_1_0 = false;
  };
  using Receiver = std::function<void(const Incoming&)>;

  // A connection to a process. After the destructor it sends what is queued, and closes.
  class Link {
   public:
    Link() = default;
    Link(const Link&) = delete;
    Link& operator=(const Link&) = delete;
    virtual ~Link() = default;

    virtual void send(const api::v0::Message& message) = 0;
  };
  // Called at most once, and never after the link's destructor, which it may call.
  using Broken = std::function<void(const std::string& why)>;

  Messenger() = default;
  Messenger(const Messenger&) = delete;
  Messenger& operator=(const Messenger&) = delete;
  virtual ~Messenger() = default;

  // `id`: such as `master` or `slave(1)`.
  virtual void receive_at(std::string id, Receiver receiver) = 0;
  // Whether the sender of `message` may make the daemon connect to a pid in its body.
  [[nodiscard]] virtual Result<void> may_claim(const Incoming& message, const Pid& pid) const = 0;
  // It connects with its first message. A limit that is reached breaks it.
  [[nodiscard]] virtual std::unique_ptr<Link> link(const Pid& from, const Pid& to,
                                                   Broken broken) = 0;
  // The same for a process that has proved nothing yet, so it cannot send long messages.
  [[nodiscard]] virtual std::unique_ptr<Link> link_to_stranger(const Pid& from, const Pid& to,
                                                               Broken broken) = 0;
  // On a connection of its own.
  virtual void send(const Pid& from, const Pid& to, const api::v0::Message& message) = 0;
  // The sender is no stranger. If there are too many connections, its own is among the last to go.
  virtual void trust(const Incoming& message) = 0;
  // The connection of `message` is not closed for being idle while the result exists: an executor
  // would end itself. Strangers must not be able to cause this.
  [[nodiscard]] virtual std::shared_ptr<void> keep(const Incoming& message) = 0;
  // Logs and counts a message that has no effect. The protocol cannot tell its sender.
  virtual void drop(const Incoming& message, const std::string& why) = 0;
};

}  // namespace meseta
