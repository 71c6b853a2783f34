// Observations are all that a Judge remembers of a command and its frameworks.
//
// All times are real ones, and no two are equal. Time{} stands for never.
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

// Equal calls that follow each other closely.
struct CallBurst {
  Digest of;
  Duration since;  // By Observations::elapsed.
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
  std::uint64_t connection = 0;  // 0: it has none.
  Time created;
  Time subscribed;  // The latest time that it was told so.
  // The subscription after which it must have reconciled: the first one after the streams were
  // ended, or the present one while its stream is left alone.
  Time back;
  Time disconnected;
  Time launched;
  Time asked_for_all;
  Time asked_by_name;
  Time acknowledged;
  Time acknowledged_up_to;  // The delivery of the newest update that it has acknowledged.
  bool torn_down = false;   // It has asked for that, even if the call was lost.
  bool removed = false;     // It was told so.
  bool cut = false;         // It has not ended its latest connection itself.
  bool spared = false;      // Its stream was not ended, so `back` is an earlier subscription.
  bool suppressed = false;
  // An offer, or a call other than REVIVE, was lost without a sign since its latest subscription.
  bool lost_message = false;
  bool lost_revive = false;  // Its latest REVIVE of this subscription was lost without a sign.
  bool v0 = false;
  bool checkpoint = false;
  std::map<Text, TaskRecord> tasks;
  // Some tasks whose ACCEPT got an error, and that it has neither launched again nor asked for.
  std::map<Text, TaskRecord> refused;
  std::map<Text, Receipt> operations;
  std::map<OfferId, HeldOffer> offers;

  // It cannot pause before it subscribes again. The streams of v0 end with a new leader, which
  // waits for any framework.
  [[nodiscard]] bool ends_with_stream() const { return !v0 && failover_timeout <= seconds(1); }
  // It has lost its stream for longer than its failover timeout.
  [[nodiscard]] bool expired() const {
    return !torn_down && (removed || (connection == 0 && cut && ends_with_stream()));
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
  std::function<Duration()>
      elapsed;  // Unlike the times, it includes what a busy machine has taken.
  Time began;
  Time started;  // The latest process of the command.
  Time exited;
  int exit_status = 0;
  int exit_signal = 0;
  Time healed;  // The start of the review, during which the streams are left alone.
  Time stream_ended;
  Time deadline;
  bool faulted = false;    // A fault has struck.
  bool set_back = false;   // That, or its stream was ended, or a task has not finished.
  bool succeeded = false;  // The latest end that was told is TASK_FINISHED.
  bool quit = false;       // It has called TEARDOWN after a fault, and not after finished work.
  // Its goals held and no call was lost when the stream was ended, so it had nothing to correct.
  bool was_in_order = false;
  Time changed;     // A task, or what a framework knows of it.
  Time attempted;   // To subscribe.
  TaskId repeated;  // The latest task whose end was told twice.
  StoryLine refusal;
  unsigned refusal_status = 0;
  Time call_taken;       // The latest call, other than SUBSCRIBE, that was not refused.
  StoryLine last_event;  // The kind of the latest event that a framework got, except for updates.
  StoryLine error;
  std::optional<std::string> invalid;  // The message of the first TASK_ERROR.

  std::map<FrameworkId, FrameworkRecord> frameworks;
  std::map<std::uint64_t, Attempt> attempts;  // By connection.
  std::size_t records = 0;                    // Of tasks and operations.
  std::size_t records_kept = 0;               // When settled ones were last forgotten.
  std::string overflow;                       // What it had too many of.

  Recent<StoryLine> course;  // Of the command and its connections.
  Recent<StoryLine> faults;  // Those that hit no single agent.
  std::map<Text, Recent<StoryLine>> faults_by_host;

  std::uint64_t offered = 0;
  std::uint64_t declined = 0;
  Resources largest_declined;

  ExternalFigures figures;
  std::vector<GoalResult> goals;  // From the deadline on. One that was met stays so.
  std::map<std::string_view, CallBurst> bursts;
  Time prompted;                     // The latest news of a task.
  std::uint64_t calls_prompted = 0;  // How many calls such news explain.
  std::size_t offers_to_answer = 0;  // Each explains one refused call.
  std::optional<Finding> haste;
  std::optional<Finding> reuse;
  std::optional<Finding> stall;  // A lost REVIVE has kept it from its goal during the review.
  std::optional<Finding> churn;  // It has killed a healthy task after its stream was ended.

  [[nodiscard]] bool in_review() const { return healed != Time{} && stream_ended == Time{}; }
  [[nodiscard]] bool ended() const { return exited > started; }
  [[nodiscard]] bool failed() const { return ended() && (exit_status != 0 || exit_signal != 0); }
  // How long a framework has for what it should do at once.
  [[nodiscard]] Duration patience() const { return std::max(settle / 2, seconds(1)); }
};

}  // namespace meseta::harness
