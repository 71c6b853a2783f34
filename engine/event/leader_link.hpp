// LeaderLink maintains the session between an agent or a framework and the leading master.
//
//     LeaderIs --open--> SessionOpened --greet--> answered           the session is in use
//                 ^            |          ^          |
//                 |   failed   |          |  silence | SessionClosed, or another leader
//                 +-- backoff -+          +- backoff-+----> open again
//
// When the link asks for it, the link's owner greets the master, which means that it registers or
// subscribes. The owner calls answered() when the master replies. The greeting is repeated after a
// backoff, because a master does not answer before it has become the leader. The backoff doubles
// with each attempt, up to a limit. It is reset by each answer and by each new leader. The link
// uses one alarm, which is disarmed while the session is in use and while there is no leader.
//
// A LeaderIs event is ignored if its epoch is older than the newest epoch seen. The owner must
// ignore messages from any session except the current one, which it can recognize with is().
#pragma once

#include <cstdint>

#include "engine/event/outbox.hpp"
#include "engine/event/reports.hpp"

namespace meseta {

class LeaderLink {
 public:
  struct Options {
    Duration backoff = seconds(1);  // The wait before the second attempt. Must be more than 0.
    // The longest wait between two attempts. Must be at least `backoff`.
    Duration backoff_max = minutes(1);
    // The alarm kind that the link uses. When an Alarm of this kind fires, the owner must call
    // alarm().
    std::uint32_t alarm = 0;
  };

  explicit LeaderLink(Options options);

  // Handles a report of the current leader, and opens a session if the leader has changed. Returns
  // true if this closed the session with the previous leader.
  [[nodiscard]] bool leader_is(const LeaderIs& report, Outbox& out);

  // These functions handle a SessionOpened event and the link's alarm. Each returns true if the
  // owner must now register or subscribe with the master.
  [[nodiscard]] bool opened(const SessionOpened& report, Time now, Outbox& out);
  [[nodiscard]] bool alarm(Time now, Outbox& out);

  // Handles a SessionClosed event, and schedules a new attempt if needed. Returns true if the event
  // ended the current session.
  [[nodiscard]] bool closed(const SessionClosed& report, Time now, Outbox& out);

  // Stops the retries and resets the backoff. Call this when the master has answered the owner's
  // registration or subscription.
  void answered(Outbox& out);

  // If a session is open, closes it and opens a new session after the backoff.
  void restart(Time now, Outbox& out);

  // Closes the session, if there is one. No new session is opened until resume() is called.
  void suspend(Outbox& out);
  void resume(Outbox& out);

  [[nodiscard]] bool is(SessionId session) const { return session.valid() && session == session_; }
  [[nodiscard]] SessionId session() const { return session_; }
  [[nodiscard]] Epoch epoch() const { return epoch_; }

 private:
  void open(Outbox& out);
  [[nodiscard]] bool drop(Outbox& out);
  void wait(Time now, Outbox& out);
  void disarm(Outbox& out);

  Options options_;
  Epoch epoch_;
  NodeId leader_;  // The leading master. Invalid while there is no leader.
  SessionId session_;
  NodeId opening_;    // The master to which a session is being opened.
  Duration backoff_;  // The time to wait before the next attempt.
  bool armed_ = false;
  bool suspended_ = false;
};

}  // namespace meseta
