// IdealPorts simulates a network and a store that never fail. Each message and each write takes one
// millisecond.
#pragma once

#include "engine/event/reports.hpp"
#include "engine/loop/loop.hpp"

namespace meseta::planning {

class IdealPorts final : private Transport, private Store, private Launcher {
 public:
  IdealPorts(Loop& loop, const Clock& clock) : loop_(loop), clock_(clock) {
    loop.attach(*this, *this, *this);
  }

  SessionId connect(NodeId from, NodeId peer) {
    const SessionId session = loop_.new_session(from, peer);
    loop_.post(from, SessionOpened{peer, session}, delivery_time());
    return session;
  }
  void send(NodeId from, SessionId session, Body message) override {
    loop_.deliver(loop_.peer(session, from), session, std::move(message), delivery_time());
  }
  void close(NodeId from, SessionId session) override {
    loop_.mute(session, from);
    loop_.post(loop_.peer(session, from), SessionClosed{from, session}, delivery_time());
  }

 private:
  [[nodiscard]] Time delivery_time() const { return clock_.now() + milliseconds(1); }

  void open(NodeId from, NodeId peer) override { connect(from, peer); }
  void persist(NodeId from, std::uint64_t ticket, Ref<Record>) override {
    loop_.post(from, Stored{ticket}, delivery_time());
  }
  // The remaining functions do nothing, because no peer stops answering, there is only one master,
  // and an IdealAgent needs no launcher.
  void watch(NodeId, NodeId, Duration, std::uint32_t) override {}
  void unwatch(NodeId, NodeId) override {}
  void step_down(NodeId) override {}
  void launch(NodeId, const RunTask&) override {}
  void check(NodeId, const RunTask&, CheckPurpose) override {}
  void kill(NodeId, FrameworkId, const Text&, Duration) override {}
  void recover(NodeId, FrameworkId, const Text&) override {}
  void reap(NodeId, FrameworkId, const Text&) override {}
  void resize(NodeId, FrameworkId, const Text&, const Resources&) override {}

  Loop& loop_;
  const Clock& clock_;
};

}  // namespace meseta::planning
