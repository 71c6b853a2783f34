// Outbox is the list of actions that a component requests while it handles an event.
//
// Each requested action is a Want. After the component's handler has returned, the loop adds the
// actions to the digest and carries them out immediately, in the order in which they were
// requested. A component has no other way to affect anything outside its own state.
#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/base/vectors.hpp"
#include "engine/event/bodies.hpp"
#include "engine/event/records.hpp"

namespace meseta {

struct Want {
  enum class Verb : std::uint8_t {
    Send,      // Sends the message `body` on `session`.
    Open,      // Opens a session to `peer`.
    Close,     // Closes `session`.
    Arm,       // Sets the alarm (`kind`, `owner`) for the time `at`, replacing any earlier setting.
    Disarm,    // Cancels the alarm (`kind`, `owner`).
    Persist,   // Stores `record` durably, with the ticket number `owner`.
    Watch,     // Pings `peer` every `span`, and reports it as silent after `kind` missed pings.
    Unwatch,   // Stops pinging `peer`.
    Launch,    // Launches the task in `body`, which is a RunTask.
    Kill,      // Kills the task in `body`, which is a KillTask. `span` is the grace period.
    StepDown,  // Resigns as the leader.
    Recover,   // Finds a task that an earlier agent process launched. `body` is a KillTask.
    Reap,      // Lets the launcher forget the ended task in `body`, which is a KillTask.
    Resize,    // Sets a running task's resources to those in `body`, which is a RunTask.
    Check,     // Checks the task in `body`, which is a RunTask. `kind` is the CheckPurpose.
    Volumes    // Removes or creates the volumes in `body`, which is an ApplyOperation.
  };

  Verb verb = Verb::Send;
  std::uint32_t kind = 0;
  SessionId session;
  NodeId peer;
  std::uint64_t owner = 0;
  Time at;
  Duration span;
  Body body;
  Ref<Record> record;
};

// Adds a requested action to a digest: its verb, and the fields that this verb uses.
void fold(Digest& into, const Want& want);

class Outbox {
 public:
  explicit Outbox(Bodies& bodies) : bodies_(bodies) {}
  Outbox(const Outbox&) = delete;
  Outbox& operator=(const Outbox&) = delete;

  [[nodiscard]] std::span<const Want> wants() const { return wants_; }
  void clear() { wants_.clear(); }

  template <EventType T>
  void send(SessionId session, T message) {
    append_made(wants_, [&] {
      return Want{.verb = Want::Verb::Send, .session = session, .body = bodies_.take(message)};
    });
  }
  // Opens a session to `peer`. The result arrives as a SessionOpened or SessionClosed event.
  void open(NodeId peer) { wants_.push_back({.verb = Want::Verb::Open, .peer = peer}); }
  // Closes a session. The peer gets a SessionClosed event after all messages that were sent
  // earlier. This node gets no more events from the session.
  void close(SessionId session) {
    wants_.push_back({.verb = Want::Verb::Close, .session = session});
  }
  // Sets the alarm identified by (`kind`, `owner`) for the time `at`, replacing any earlier
  // setting. If `at` is in the past, the alarm fires immediately.
  void arm(std::uint32_t kind, std::uint64_t owner, Time at) {
    wants_.push_back({.verb = Want::Verb::Arm, .kind = kind, .owner = owner, .at = at});
  }
  void disarm(std::uint32_t kind, std::uint64_t owner) {
    wants_.push_back({.verb = Want::Verb::Disarm, .kind = kind, .owner = owner});
  }
  // Stores a record durably. `ticket` is the component's sequence number for the record, and must
  // be one more than the previous ticket.
  void persist(std::uint64_t ticket, Record record) {
    wants_.push_back({.verb = Want::Verb::Persist,
                      .owner = ticket,
                      .record = Ref<Record>::make(std::move(record))});
  }
  void watch(NodeId peer, Duration interval, std::uint32_t misses_max) {
    wants_.push_back(
        {.verb = Want::Verb::Watch, .kind = misses_max, .peer = peer, .span = interval});
  }
  void unwatch(NodeId peer) { wants_.push_back({.verb = Want::Verb::Unwatch, .peer = peer}); }
  // Runs one check of a task. The result arrives as a TaskChecked event, unless the task ends
  // first.
  void check(RunTask run, CheckPurpose purpose) {
    wants_.push_back({.verb = Want::Verb::Check,
                      .kind = static_cast<std::uint32_t>(purpose),
                      .body = bodies_.make(std::move(run))});
  }
  // Launches a task. The launcher reports TaskStarted and later TaskEnded, or only TaskEnded if the
  // task does not start.
  void launch(RunTask run) {
    wants_.push_back({.verb = Want::Verb::Launch, .body = bodies_.make(std::move(run))});
  }
  // Finds a checkpointed task that an earlier process of this agent launched. The launcher then
  // reports TaskStarted and TaskEnded as it does for launch().
  void recover(FrameworkId framework, Text task) {
    wants_.push_back(
        {.verb = Want::Verb::Recover, .body = bodies_.make(KillTask{framework, std::move(task)})});
  }
  // Lets the launcher delete its record of how a checkpointed task has ended.
  void reap(FrameworkId framework, Text task) {
    wants_.push_back(
        {.verb = Want::Verb::Reap, .body = bodies_.make(KillTask{framework, std::move(task)})});
  }
  // Kills a task. The launcher reports exactly one TaskEnded for the task. The request is ignored
  // if the task is unknown or has already ended.
  void kill(FrameworkId framework, Text task, Duration grace) {
    wants_.push_back({.verb = Want::Verb::Kill,
                      .span = grace,
                      .body = bodies_.make(KillTask{framework, std::move(task)})});
  }
  // Replaces the resources of a running task.
  void resize(FrameworkId framework, Text task, Resources resources) {
    wants_.push_back(
        {.verb = Want::Verb::Resize,
         .body = bodies_.make(
             RunTask{.framework = framework,
                     .task = make_ref(TaskInfo{.name = std::move(task),
                                               .resources = make_ref(std::move(resources))})})});
  }
  // Removes the volumes in `request.from`, or creates the volumes in `request.to`. The result
  // arrives as an OperationUpdate event.
  void change_volumes(ApplyOperation request) {
    wants_.push_back({.verb = Want::Verb::Volumes, .body = bodies_.make(std::move(request))});
  }
  void step_down() { wants_.push_back({.verb = Want::Verb::StepDown}); }

 private:
  Bodies& bodies_;
  std::vector<Want> wants_;
};

}  // namespace meseta
