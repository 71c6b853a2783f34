// StatusUpdates decides when an agent sends and resends the status updates of its tasks.
//
// Each update is delivered at least once. A task with pending updates has a stream, which is a
// queue of these updates in order of arrival. Only the first update of a stream, its head, is in
// flight. The head is resent after 10 s, 20 s and so on, up to 10 min, until it is acknowledged:
//
//     push RUNNING   send        send               send     acknowledge
//     --+------------+--10 s-----+------20 s--------+---------+---------->
//                      push FINISHED (waits)                  send FINISHED
//
// While the schedule is paused because the agent has no master, no update is sent or due. After
// resume(), every head is due immediately and the retry intervals start over.
//
// Heads that wait for the same interval become due in the order in which they were sent. So the
// class keeps one list per interval, and the earliest deadline is the minimum over the first
// entries of the lists. Each call therefore takes constant time, regardless of the number of
// streams.
//
// The class itself sends nothing and reads no clock. A stream exists from its first push() until
// its queue is empty or it is dropped. Its number is then reused.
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

// The part of a status update that describes the task's state.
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
    Duration retry = seconds(10);  // The interval before the first retry. It must be positive.
    Duration retry_max = minutes(10);
    // The sequence number (ordinal) of the first update. All streams share one counter.
    std::uint64_t first_ordinal = 1;
    const ExternalFrameworks* externals = nullptr;
  };

  explicit StatusUpdates(Options options);

  struct Pushed {
    Stream stream;
    bool send;  // True if the caller must send the status immediately.
  };
  // Appends a status to `stream`. If `stream` is kNone, opens a new stream for the updates of
  // `task`.
  Pushed push(Stream stream, std::uint32_t task, TaskStatus status, Time now) {
    return push(stream, task, std::move(status), draw(), now);
  }
  // Appends a status like the other overload, but with a given sequence number. `ordinal` comes
  // from draw() or from an earlier agent process.
  Pushed push(Stream stream, std::uint32_t task, TaskStatus status, std::uint64_t ordinal,
              Time now);
  [[nodiscard]] std::uint64_t draw() { return next_ordinal_++; }

  // Switches the stream to the longer retry intervals for external frameworks, which run in real
  // time against a simulated cluster. Options::externals must be set.
  void use_long_retries(Stream stream, Time now);

  enum class Acknowledged : std::uint8_t {
    Stale,   // The acknowledgement is not for the stream's head, and was ignored.
    Send,    // The stream has a new head, which the caller must send immediately.
    Queued,  // The stream has a new head, which is sent after resume().
    Empty,   // The acknowledged update was the last one, and the stream was removed.
  };
  Acknowledged acknowledge(Stream stream, std::uint64_t ordinal, Time now);

  // Removes the stream with its updates.
  void drop(Stream stream);

  void pause();
  void resume() { paused_ = false; }

  // Returns the earliest time at which the head of a stream must be sent, or kTimeMax if there is
  // none. Returns the minimum Time if a head has not been sent since resume().
  [[nodiscard]] Time due() const;
  // Returns the next stream whose head is due at `now`, or kNone if there is none. The caller must
  // send that head.
  [[nodiscard]] Stream take_due(Time now);

  [[nodiscard]] const TaskStatus& head(Stream stream) const { return streams_[stream].head; }
  [[nodiscard]] std::uint64_t ordinal(Stream stream) const { return streams_[stream].ordinal; }
  // Returns the task state of the stream's newest update, which may not have been sent yet.
  [[nodiscard]] TaskState latest(Stream stream) const;
  [[nodiscard]] std::uint32_t task(Stream stream) const { return streams_[stream].task; }

  // Prefetches the memory that push() or acknowledge() is likely to access.
  void prefetch() const;

 private:
  struct QueuedUpdate {
    TaskStatus status;
    std::uint64_t ordinal;
  };
  struct Entry {
    TaskStatus head;
    std::uint64_t ordinal = 0;
    Time due;
    std::vector<QueuedUpdate> queued;
    std::uint32_t task = 0;
    Stream previous = kNone;
    Stream next = kNone;  // The next entry in the same retry list, or in the list of free entries.
    std::uint8_t list = 0;
    std::uint8_t first_list = 0;
  };
  struct List {
    Duration interval;
    Stream first = kNone;
    Stream last = kNone;
  };

  Stream allocate();
  void release(Stream stream);
  void send(Stream stream, std::size_t list, Time now);
  void link(Stream stream, std::size_t list);
  void unlink(Stream stream);

  std::vector<Entry> streams_;
  Stream free_ = kNone;
  // One list per retry interval, shortest first. If there are external frameworks, a second set of
  // lists with their longer intervals follows.
  std::vector<List> lists_;
  List unsent_;  // The streams whose heads will be sent by take_due() after resume().
  std::uint64_t next_ordinal_;
  bool paused_ = true;
  // The number of lists at the start of lists_ that have the normal retry intervals.
  std::uint8_t intervals_ = 0;
};

}  // namespace meseta
