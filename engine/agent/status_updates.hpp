// StatusUpdates is the schedule by which an agent sends the status updates of its tasks.
//
// Each update is delivered at least once. A task with updates has a stream, a queue in order of
// arrival. Only its head is in flight, and it is sent again after 10 s, 20 s, ... 10 min, until it
// is acknowledged:
//
//     push RUNNING   send        send               send     acknowledge
//     --+------------+--10 s-----+------20 s--------+---------+---------->
//                      push FINISHED (waits)                  send FINISHED
//
// While it is paused (no master) nothing is sent or due. After resume() every head is due at once,
// and the intervals start over.
//
// Heads that wait for the same interval are due in the order in which they were sent. So there is a
// list per interval, and the earliest deadline is the least over the lists' first entries: each
// call takes constant time, whatever the number of streams.
//
// The class itself sends nothing and reads no clock. A stream exists from its first push until its
// queue is empty or it is dropped. Its number is then used again.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/base/external_frameworks.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/info.hpp"

namespace meseta {

// What a status update says of a task.
struct TaskStatus {
  Time timestamp;
  Text message;
  TaskState state = TaskState::Staging;
  StatusSource source = StatusSource::Agent;
  StatusReason reason = StatusReason::None;
  Ref<StatusDetails> details;
};

// Copies the fields that a TaskStatus and a StatusUpdate have in common, in either direction.
template <class From, class To>
void copy_status(const From& from, To& to) {
  to.timestamp = from.timestamp;
  to.message = from.message;
  to.state = from.state;
  to.source = from.source;
  to.reason = from.reason;
  to.details = from.details;
}

class StatusUpdates {
 public:
  using Stream = std::uint32_t;
  static constexpr Stream kNone = UINT32_MAX;

  struct Options {
    Duration retry = seconds(10);  // Above 0.
    Duration retry_max = minutes(10);
    std::uint64_t first_ordinal = 1;  // Ordinals count up from here over all streams.
    const ExternalFrameworks* externals = nullptr;
  };

  explicit StatusUpdates(Options options);

  struct Pushed {
    Stream stream;
    bool send;  // The caller must send the status now.
  };
  // Queues a status. With `stream` kNone it opens a stream for the updates of `task`.
  Pushed push(Stream stream, std::uint32_t task, TaskStatus status, Time now) {
    return push(stream, task, std::move(status), draw(), now);
  }
  // The same with an ordinal that was drawn before, or by an earlier process.
  Pushed push(Stream stream, std::uint32_t task, TaskStatus status, std::uint64_t ordinal,
              Time now);
  [[nodiscard]] std::uint64_t draw() { return next_ordinal_++; }

  // The stream is of an external framework, and gets stretched intervals. Needs Options::externals.
  void stretch(Stream stream, Time now);

  enum class Acknowledged : std::uint8_t {
    Stale,   // The ordinal is not the head's. Nothing changes.
    Send,    // The stream has a new head. The caller must send it now.
    Queued,  // The stream has a new head, which waits for resume().
    Empty,   // The stream had no other update and no longer exists.
  };
  Acknowledged acknowledge(Stream stream, std::uint64_t ordinal, Time now);

  // Removes the stream with its updates.
  void drop(Stream stream);

  void pause();
  void resume() { paused_ = false; }

  // The earliest instant at which a head must be sent again; kTimeMax if there is none. It is the
  // least Time if some heads have waited since resume().
  [[nodiscard]] Time due() const;
  // The next stream whose head must be sent by `now`, or kNone. The caller sends it.
  [[nodiscard]] Stream take_due(Time now);

  [[nodiscard]] const TaskStatus& head(Stream stream) const { return streams_[stream].head; }
  [[nodiscard]] std::uint64_t ordinal(Stream stream) const { return streams_[stream].ordinal; }
  // The state that was pushed last, which may not have been sent yet.
  [[nodiscard]] TaskState latest(Stream stream) const;
  [[nodiscard]] std::uint32_t task(Stream stream) const { return streams_[stream].task; }

  // Prefetches what a push or an acknowledgement is likely to touch.
  void prefetch() const;

 private:
  struct Later {
    TaskStatus status;
    std::uint64_t ordinal;
  };
  struct Entry {
    TaskStatus head;
    std::uint64_t ordinal = 0;
    Time due;
    std::vector<Later> later;
    std::uint32_t task = 0;
    Stream previous = kNone;
    Stream next = kNone;  // In its list, or in the list of free entries.
    std::uint8_t list = 0;
    std::uint8_t first_list = 0;
  };
  struct List {
    Duration interval;
    Stream first = kNone;
    Stream last = kNone;
  };

  Stream make();
  void release(Stream stream);
  void send(Stream stream, std::size_t list, Time now);
  void link(Stream stream, std::size_t list);
  void unlink(Stream stream);

  std::vector<Entry> streams_;
  Stream free_ = kNone;
  std::vector<List> lists_;  // By growing interval. Then the same again, stretched.
  List unsent_;              // Heads that wait for resume() and then for take_due().
  std::uint64_t next_ordinal_;
  bool paused_ = true;
  std::uint8_t intervals_ = 0;  // So many lists are not stretched.
};

}  // namespace meseta
