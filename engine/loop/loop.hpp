// Loop is the event loop: it passes events to components and carries out the actions they request.
//
//     backend --post--> queue --> stamp, number, fold --> component --> outbox --> fold --> ports
//
// A process has one loop for all its components, each with a NodeId. Events are handled one after
// another in the order (instant, number of posting). The wants of each event are carried out at
// once, in order. Alarms are in the queue, too. The loop has the ports, but no policies, and makes
// no decisions.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "engine/loop/dispatcher.hpp"
#include "engine/loop/event_queue.hpp"
#include "engine/loop/timers.hpp"
#include "engine/ports/clock.hpp"
#include "engine/ports/launcher.hpp"
#include "engine/ports/store.hpp"
#include "engine/ports/transport.hpp"

namespace meseta {

class VolumeStore;

// Keeps some alarms in place of a loop.
class AlarmTaker {
 public:
  // Gets each Arm and Disarm. False: the loop keeps this alarm.
  virtual bool take(NodeId from, const Want& want) = 0;

 protected:
  ~AlarmTaker() = default;
};

class Loop {
 public:
  explicit Loop(Clock& clock) : clock_(clock) {}
  ~Loop();
  Loop(const Loop&) = delete;
  Loop& operator=(const Loop&) = delete;

  // Sets the ports. Must be called before the first step.
  void attach(Transport& transport, Store& store, Launcher& launcher);
  // Only agents with AgentOptions::keeps_volumes need this port.
  void attach_volumes(VolumeStore& volumes) { volumes_ = &volumes; }

  NodeId add(Component& component) { return dispatcher_.add(component); }
  // Removes a node whose process has ended. Its alarms and queued events are dropped.
  void remove(NodeId node);
  [[nodiscard]] bool alive(NodeId node) const { return dispatcher_.alive(node); }
  // Pauses a node. Events that are due are handled in order after resume().
  void pause(NodeId node);
  void resume(NodeId node);
  // Call this to change a node's clock with `change`. Its alarms keep their instants on that clock.
  template <class Change>
  void change_clock(NodeId node, Change change) {
    std::vector<Timers::Armed> alarms = timers_.armed(node);
    for (Timers::Armed& alarm : alarms) alarm.due = clock_.local(node, alarm.due);
    change();
    earliest_ = std::max(earliest_, clock_.now());
    for (const Timers::Armed& alarm : alarms) arm(alarm.key, alarm.due);
  }

  // Creates the id of a session between these two nodes.
  SessionId new_session(NodeId opener, NodeId acceptor);
  [[nodiscard]] NodeId opener(SessionId session) const { return sessions_[session.value].opener; }
  [[nodiscard]] NodeId peer(SessionId session, NodeId self) const;
  // Drops the queued messages of `session` for one of its ends. They get no event number.
  void mute(SessionId session, NodeId side);
  [[nodiscard]] bool hears(SessionId session, NodeId side) const {
    const Session& ends = sessions_[session.value];
    return ends.opener == side ? ends.opener_hears : ends.acceptor_hears;
  }

  // Backends add all events with post() and deliver(). An instant in the past means now.
  template <EventType T>
  void post(NodeId target, T report, Time at) {
    push(target, {}, dispatcher_.bodies().make(std::move(report)), at);
  }
  void deliver(NodeId target, SessionId session, Body message, Time at) {
    push(target, session, std::move(message), at);
  }

  // Handles the earliest event if it is due. Returns false if none is.
  bool step();

  // The instant of the earliest queue entry, or kTimeMax if there is none. It can be earlier than
  // the next event, if an alarm was postponed.
  [[nodiscard]] Time next() const { return queue_.next(); }

  void watch_queue(QueueWatch* watch) { queue_.watch(watch); }

  [[nodiscard]] Dispatcher& dispatcher() { return dispatcher_; }
  [[nodiscard]] const Dispatcher& dispatcher() const { return dispatcher_; }

  // The number of sent messages of each kind.
  [[nodiscard]] const std::array<std::uint64_t, kKinds>& sent() const { return sent_; }

  // These are for a backend that calls some components by itself, see Dispatcher::count().
  void carry_out(NodeId from, std::span<const Want> wants);
  void leave_alarms_to(AlarmTaker& taker) { alarm_taker_ = &taker; }
  void count_sent(Kind kind, std::uint64_t messages) { sent_[kind] += messages; }

 private:
  struct Session {
    NodeId opener;
    NodeId acceptor;
    bool opener_hears = true;
    bool acceptor_hears = true;
  };

  struct Paused {
    NodeId node;
    std::vector<QueueEntry> waiting;
  };

  void arm(const TimerKey& key, Time at);
  [[nodiscard]] bool waits(const QueueEntry& entry);
  void push(NodeId target, SessionId session, Body body, Time at);
  void push_timer(NodeId node, const Timers::Queue& queue);
  void prefetch() const;
  void prefetch(const QueueEntry& entry) const;
  bool step_timer(const QueueEntry& entry);
  void handle(NodeId target, Event event);
  void apply(NodeId from, const Want& want);

  Clock& clock_;
  Transport* transport_ = nullptr;
  Store* store_ = nullptr;
  Launcher* launcher_ = nullptr;

  Dispatcher dispatcher_;
  EventQueue queue_;
  Timers timers_;
  std::vector<Session> sessions_{1};  // Session 0 is invalid.
  std::vector<Paused> paused_;
  std::uint64_t posted_ = 0;
  Time earliest_;  // The instant of the last popped entry. New entries must not be earlier.
  std::array<std::uint64_t, kKinds> sent_{};
  VolumeStore* volumes_ = nullptr;
  AlarmTaker* alarm_taker_ = nullptr;
};

}  // namespace meseta
