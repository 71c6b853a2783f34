// Outbox is the list of actions that a component requests while it handles an event.
//
// After the handler has returned, the loop folds each action (a Want) into the digest and carries
// it out at once, in the order of the requests. A component has no other way to act on anything
// outside of its own state.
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
    Send,      // body on session
    Open,      // a session to peer
    Close,     // session
    Arm,       // alarm (kind, owner) at `at`; replaces an armed one of that key
    Disarm,    // alarm (kind, owner)
    Persist,   // record as ticket `owner`
    Watch,     // peer: ping every `span`, silent after `kind` misses
    Unwatch,   // peer
    Launch,    // task of framework (a RunTask in body)
    Kill,      // task of framework (a KillTask in body); `span` is the grace
    StepDown,  // resign leadership
    Recover,   // task of framework (a KillTask in body) that an earlier process launched
    Reap,      // task of framework (a KillTask in body): its end is written down
    Resize,    // task of framework (a RunTask in body) to its `resources`
    Check,     // task of framework (a RunTask in body); `kind` is the CheckPurpose
    Volumes    // remove `from` or make `to` (an ApplyOperation in body)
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

// Folds a want into a digest: the verb, then all other fields in the order of declaration.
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
  // Opens a session to `peer`. Answered by SessionOpened or SessionClosed.
  void open(NodeId peer) { wants_.push_back({.verb = Want::Verb::Open, .peer = peer}); }
  // Closes a session. The other side gets SessionClosed after all earlier messages. This side gets
  // no more events of the session.
  void close(SessionId session) {
    wants_.push_back({.verb = Want::Verb::Close, .session = session});
  }
  // Sets the alarm of (kind, owner), replacing a previous one. A past instant means immediately.
  void arm(std::uint32_t kind, std::uint64_t owner, Time at) {
    wants_.push_back({.verb = Want::Verb::Arm, .kind = kind, .owner = owner, .at = at});
  }
  void disarm(std::uint32_t kind, std::uint64_t owner) {
    wants_.push_back({.verb = Want::Verb::Disarm, .kind = kind, .owner = owner});
  }
  // Stores a record. The component numbers its records with tickets, which grow by one.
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
  // Checks a task once. Answered by TaskChecked, unless the task ends first.
  void check(RunTask run, CheckPurpose purpose) {
    wants_.push_back({.verb = Want::Verb::Check,
                      .kind = static_cast<std::uint32_t>(purpose),
                      .body = bodies_.make(std::move(run))});
  }
  // Launches a task. Answered by TaskStarted and TaskEnded, or by TaskEnded alone.
  void launch(RunTask run) {
    wants_.push_back({.verb = Want::Verb::Launch, .body = bodies_.make(std::move(run))});
  }
  // Finds a checkpointed task that an earlier process of this agent launched. Answered likewise.
  void recover(FrameworkId framework, Text task) {
    wants_.push_back(
        {.verb = Want::Verb::Recover, .body = bodies_.make(KillTask{framework, std::move(task)})});
  }
  // Lets the launcher forget how such a task ended.
  void reap(FrameworkId framework, Text task) {
    wants_.push_back(
        {.verb = Want::Verb::Reap, .body = bodies_.make(KillTask{framework, std::move(task)})});
  }
  // Kills a task. Answered by a single TaskEnded. Unknown and ended tasks are ignored.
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
  // Removes the volumes in `from`, or makes those in `to`. Answered by OperationUpdate.
  void change_volumes(ApplyOperation request) {
    wants_.push_back({.verb = Want::Verb::Volumes, .body = bodies_.make(std::move(request))});
  }
  void step_down() { wants_.push_back({.verb = Want::Verb::StepDown}); }

 private:
  Bodies& bodies_;
  std::vector<Want> wants_;
};

}  // namespace meseta
