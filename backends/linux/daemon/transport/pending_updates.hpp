// PendingUpdates are the updates that have reached the master and are not acknowledged. A framework
// gets them again when it subscribes on a new session, long before their agents repeat them.
//
// 1. An update is sent only while it is the master's latest of its task, so their order is kept.
// 2. It keeps at most two updates for each task of the master.
//
// To the engine this is a duplicate of a message. Delivery still depends on the agents alone.
#pragma once

#include <deque>
#include <map>
#include <span>
#include <unordered_map>

#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/lookup.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class PendingUpdates final : public Observer {
 public:
  // All arguments must outlive it. It passes all that it observes on to `next`.
  PendingUpdates(Reactor& reactor, SessionRouter& router, const Master& master, Observer& next)
      : reactor_(reactor), router_(router), master_(master), next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

 private:
  // What a session has yet to get.
  struct Backlog {
    NodeId master;
    FrameworkId framework;
    SessionId session;
    std::deque<Uuid> updates;  // Of tasks and operations.
  };
  struct Hash {
    std::size_t operator()(const Uuid& uuid) const noexcept {
      return LookupHash::mix(LookupHash::mix(uuid.high) + uuid.low);
    }
  };

  [[nodiscard]] bool is_latest(const StatusUpdate& status) const;
  void subscribed(NodeId master, FrameworkId id);
  void send_later(Backlog backlog, Duration delay);
  void send_part(Backlog backlog);

  Reactor& reactor_;
  SessionRouter& router_;
  const Master& master_;
  Observer& next_;
  std::unordered_map<Uuid, StatusUpdate, Hash> updates_;
  std::map<FrameworkId, SessionId> sessions_;  // The latest on which each has subscribed.
};

}  // namespace meseta
