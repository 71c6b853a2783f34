// Loop is the event loop: it passes events to components and carries out the actions they request.
//
//     backend --post--> queue --> stamp, number, fold --> component --> outbox --> fold --> ports
//
// A process has one loop for all its components, and each component has a NodeId. Events are
// handled one at a time, ordered by their time and then by the order in which they were posted. The
// actions that a component requests are carried out in order, immediately after the event. Alarms
// are in the same queue as events. The loop holds the ports, but it has no policies and makes no
// decisions.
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

// An interface through which a backend can manage some alarms itself, instead of the loop.
class AlarmDelegate {
 public:
  // Called for each Arm and Disarm action. Returns true if the backend has handled the action, and
  // false if the loop must handle it.
  virtual bool take(NodeId from, const Want& want) = 0;

 protected:
  ~AlarmDelegate() = default;
};

class Loop {
 public:
  explicit Loop(Clock& clock) : clock_(clock) {}
  ~Loop();
  Loop(const Loop&) = delete;
  Loop& operator=(const Loop&) = delete;

  // Sets the ports. Must be called before the first step.
  void attach(Transport& transport, Store& store, Launcher& launcher);
  // Sets the port for persistent volumes. Only agents with AgentOptions::keeps_volumes need it.
  void attach_volumes(VolumeStore& volumes) { volumes_ = &volumes; }

  NodeId add(Component& component) { return dispatcher_.add(component); }
  // Removes a node whose process has ended. Its alarms and queued events are dropped.
  void remove(NodeId node);
  [[nodiscard]] bool alive(NodeId node) const { return dispatcher_.alive(node); }
  // Pauses a node. Events for the node that become due in the meantime are handled, in order, after
  // resume().
  void pause(NodeId node);
  void resume(NodeId node);
  // Calls `change()`, which adjusts the node's clock. The node's alarms are then rescheduled, so
  // that they still fire at the same times on the node's own clock.
  template <class Change>
  void change_clock(NodeId node, Change change) {
    std::vector<Timers::Armed> alarms = timers_.armed(node);
    for (Timers::Armed& alarm : alarms) alarm.due = clock_.local(node, alarm.due);
    change();
    earliest_ = std::max(earliest_, clock_.now());
    for (const Timers::Armed& alarm : alarms) arm(alarm.key, alarm.due);
  }

  // Registers a new session between these two nodes, and returns its id.
  SessionId new_session(NodeId opener, NodeId acceptor);
  [[nodiscard]] NodeId opener(SessionId session) const { return sessions_[session.value].opener; }
  [[nodiscard]] NodeId peer(SessionId session, NodeId self) const;
  // Stops delivering the messages of `session` to the node `side`, including messages that are
  // already queued. Dropped messages get no event number.
  void mute(SessionId session, NodeId side);
  [[nodiscard]] bool hears(SessionId session, NodeId side) const {
    const Session& ends = sessions_[session.value];
    return ends.opener == side ? ends.opener_receives : ends.acceptor_receives;
  }

  // post() queues a report for a node, and deliver() queues a message. Backends add all events in
  // these two ways. If `at` is in the past, the event is due immediately.
  template <EventType T>
  void post(NodeId target, T report, Time at) {
    push(target, {}, dispatcher_.bodies().make(std::move(report)), at);
  }
  void deliver(NodeId target, SessionId session, Body message, Time at) {
    push(target, session, std::move(message), at);
  }

  // Handles the earliest event if it is due. Returns false if no event is due.
  bool step();

  // Returns the time of the earliest queue entry, or kTimeMax if the queue is empty. This can be
  // earlier than the next real event, because a postponed or disarmed alarm leaves its old entry in
  // the queue.
  [[nodiscard]] Time next() const { return queue_.next(); }

  void watch_queue(QueueWatch* watch) { queue_.watch(watch); }

  [[nodiscard]] Dispatcher& dispatcher() { return dispatcher_; }
  [[nodiscard]] const Dispatcher& dispatcher() const { return dispatcher_; }

  // Returns the number of messages sent so far, indexed by event kind.
  [[nodiscard]] const std::array<std::uint64_t, kKinds>& sent() const { return sent_; }

  // These functions are for a backend that calls some components directly instead of through
  // step(). See Dispatcher::count_event().
  void execute(NodeId from, std::span<const Want> wants);
  void set_alarm_delegate(AlarmDelegate& taker) { alarm_delegate_ = &taker; }
  void count_sent(Kind kind, std::uint64_t messages) { sent_[kind] += messages; }

 private:
  struct Session {
    NodeId opener;
    NodeId acceptor;
    bool opener_receives = true;
    bool acceptor_receives = true;
  };

  struct Paused {
    NodeId node;
    std::vector<QueueEntry> waiting;
  };

  void arm(const TimerKey& key, Time at);
  [[nodiscard]] bool hold_if_paused(const QueueEntry& entry);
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
  // The sessions, indexed by id. Element 0 is unused, because the id 0 is invalid.
  std::vector<Session> sessions_{1};
  std::vector<Paused> paused_;
  std::uint64_t posted_ = 0;
  // The earliest time that a new queue entry may have. It is at least the time of the last popped
  // entry.
  Time earliest_;
  std::array<std::uint64_t, kKinds> sent_{};
  VolumeStore* volumes_ = nullptr;
  AlarmDelegate* alarm_delegate_ = nullptr;
};

}  // namespace meseta
