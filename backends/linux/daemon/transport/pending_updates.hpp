// PendingUpdates keeps the status updates that have reached the master but are not acknowledged
// yet. When a framework subscribes on a new session, it gets these updates again, long before their
// agents would repeat them.
//
// 1. An update is resent only while it is the master's latest update for its task, so the order of
//    a task's updates is preserved.
// 2. The number of stored updates is at most twice the number of the master's tasks.
//
// For the engine, a resent update is just a duplicated message. Reliable delivery still depends
// only on the agents' retries.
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
  // All arguments must outlive this object. Every observed event is also passed on to `next`.
  PendingUpdates(Reactor& reactor, SessionRouter& router, const Master& master, Observer& next)
      : reactor_(reactor), router_(router), master_(master), next_(next) {}

  void handled(const Handled& what, std::span<const Want> wants) override;

 private:
  // The updates that remain to be resent on one session.
  struct Backlog {
    NodeId master;
    FrameworkId framework;
    SessionId session;
    std::deque<Uuid> updates;  // The uuids of the task updates and operation updates to resend.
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
  // The most recent session on which each framework has subscribed.
  std::map<FrameworkId, SessionId> sessions_;
};

}  // namespace meseta
