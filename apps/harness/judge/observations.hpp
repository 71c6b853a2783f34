// Observations holds everything that a Judge has recorded about a command and its frameworks.
//
// All times are real time, not simulated time, and no two are equal. Time{} means "never".
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "engine/base/recent.hpp"
#include "harness/judge/finding.hpp"
#include "harness/judge/task_record.hpp"
#include "model/results/external_figures.hpp"

namespace meseta::harness {

struct StoryLine {
  Time at;
  std::string text;
};

// A series of identical calls in quick succession.
struct CallBurst {
  Digest digest;
  Duration since;  // The time of the first call, as returned by Observations::elapsed.
  std::uint64_t calls = 0;
};

struct FrameworkRecord {
  struct HeldOffer {
    Time since;
    Text host;
    Resources resources;
  };

  std::string id;
  Duration failover_timeout;
  // The number of the framework's current connection, or 0 if it is not connected.
  std::uint64_t connection = 0;
  Time created;
  Time subscribed;  // The time at which the framework last received SUBSCRIBED.
  // The time of the subscription after which the framework must reconcile. This is its first
  // subscription after the streams were ended, or its current subscription if its stream is left
  // open.
  Time resubscribed;
  Time disconnected;
  Time launched;
  Time asked_for_all;
  Time asked_by_name;
  Time acknowledged;
  // The delivery time of the newest update that the framework has acknowledged.
  Time acknowledged_up_to;
  bool torn_down = false;  // True if the framework has called TEARDOWN, even if the call was lost.
  bool removed = false;    // True if the master has told the framework that it was removed.
  // True if the cluster or a fault ended the latest connection, rather than the framework itself.
  bool was_cut_off = false;
  // True if the check left the framework's stream open, so `resubscribed` is the time of an earlier
  // subscription.
  bool stream_kept = false;
  bool suppressed = false;
  // True if an offer, or a call other than REVIVE, was silently lost since the latest subscription.
  bool lost_message = false;
  // True if the latest REVIVE call of the current subscription was silently lost.
  bool lost_revive = false;
  bool v0 = false;
  bool checkpoint = false;
  std::map<Text, TaskRecord> tasks;
  // Up to 16 tasks whose ACCEPT call got an error, and which the framework has neither launched
  // again nor named in RECONCILE.
  std::map<Text, TaskRecord> refused;
  std::map<Text, Receipt> operations;
  std::map<OfferId, HeldOffer> offers;

  // Returns true if the failover timeout is so short that losing the stream removes the framework.
  // This never applies to v0, where a stream ends only with a new leader, which waits for every
  // framework.
  [[nodiscard]] bool ends_with_stream() const { return !v0 && failover_timeout <= seconds(1); }
  // Returns true if the master has removed the framework, or is about to, because it was
  // disconnected for longer than its failover timeout.
  [[nodiscard]] bool expired() const {
    return !torn_down && (removed || (connection == 0 && was_cut_off && ends_with_stream()));
  }
};

struct Observations {
  struct Attempt {
    FrameworkId framework;
    Ref<FrameworkInfo> info;
  };

  Duration settle;
  std::size_t records_max = 0;
  bool shares_cluster = false;
  bool has_faults = false;
  bool real_addresses = false;
  bool real_executors = false;
  // Returns the elapsed real time. Unlike the Time fields, it includes the delays that a busy
  // machine has caused.
  std::function<Duration()> elapsed;
  Time began;
  Time started;  // The time at which the command was last started.
  Time exited;
  int exit_status = 0;
  int exit_signal = 0;
  // The time at which the review began. The review is the round of judging in which the streams
  // stay open.
  Time healed;
  Time stream_ended;
  Time deadline;
  bool faulted = false;  // True if a fault has occurred.
  // True if a fault has occurred, the check has ended the stream, or a task has ended
  // unsuccessfully.
  bool had_setback = false;
  // True if the latest terminal update that a framework received was TASK_FINISHED.
  bool succeeded = false;
  // True if the framework called TEARDOWN after a fault, without having finished its work.
  bool quit_early = false;
  // True if the goals were met and no call had been lost when the check ended the stream, so the
  // framework had nothing to correct.
  bool was_in_order = false;
  // The last time at which a task's state, or a framework's knowledge of that state, changed.
  Time changed;
  Time attempted;   // The time of the latest SUBSCRIBE call.
  TaskId repeated;  // The latest task whose terminal update was delivered twice.
  StoryLine refusal;
  unsigned refusal_status = 0;
  Time call_taken;  // The time of the latest call, other than SUBSCRIBE, that was not refused.
  // The kind of the latest event that a framework received, not counting status updates.
  StoryLine last_event;
  StoryLine error;
  // The message of the first TASK_ERROR update, if there was one.
  std::optional<std::string> invalid;

  std::map<FrameworkId, FrameworkRecord> frameworks;
  // The latest SUBSCRIBE call on each connection, by connection number.
  std::map<std::uint64_t, Attempt> attempts;
  std::size_t records = 0;  // The number of task and operation records of all frameworks.
  // The number of records that remained after the last removal of completed records.
  std::size_t records_kept = 0;
  // The limit that the command has exceeded, such as "10,000 frameworks", or empty if it has
  // exceeded none.
  std::string overflow;

  // The latest events of the command and its connections, such as starts and subscriptions.
  Recent<StoryLine> timeline;
  Recent<StoryLine> faults;  // The latest faults that are not specific to one agent.
  std::map<Text, Recent<StoryLine>> faults_by_host;

  std::uint64_t offered = 0;
  std::uint64_t declined = 0;
  Resources largest_declined;

  ExternalFigures figures;
  // The results of the goals since the deadline. Once a goal is met, it stays met.
  std::vector<GoalResult> goals;
  std::map<std::string_view, CallBurst> bursts;
  Time prompted_at;  // The time at which a framework last received a new task state.
  // The number of repeated calls that are still excused. Each new task state excuses one call.
  std::uint64_t excused_calls = 0;
  // The number of refused calls that are still excused. Each outstanding offer excuses one.
  std::size_t excused_refusals = 0;
  std::optional<Finding> repetition;
  std::optional<Finding> reuse;
  // The warning that a lost REVIVE kept the framework from meeting a goal during the review, if
  // any.
  std::optional<Finding> stall;
  // The warning that the framework killed a healthy task after its stream was ended, if any.
  std::optional<Finding> churn;

  [[nodiscard]] bool in_review() const { return healed != Time{} && stream_ended == Time{}; }
  [[nodiscard]] bool ended() const { return exited > started; }
  [[nodiscard]] bool failed() const { return ended() && (exit_status != 0 || exit_signal != 0); }
  // Returns how long a framework may take for something that it should do immediately, such as
  // acknowledging an update.
  [[nodiscard]] Duration reaction_time_max() const { return std::max(settle / 2, seconds(1)); }
};

}  // namespace meseta::harness
