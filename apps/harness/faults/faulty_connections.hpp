// FaultyConnections tracks the connections of external frameworks and applies faults to them.
//
// It causes only failures that can happen in a real cluster, and from which a framework can
// recover:
//
//   1. SUBSCRIBE and TEARDOWN calls are never lost.
//   2. Once a v1 stream has lost an event, it delivers no later events. Answers to RECONCILE are
//      the exception, because losing them looks like a lost call.
//   3. A v0 driver cannot recover from a broken connection, so it gets a new leader instead.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "harness/faults/fault_tracker.hpp"
#include "harness/observer/framework_observer.hpp"

namespace meseta::harness {

class FaultyConnections final : public SchedulerTap {
 public:
  struct Options {
    LiveWorld& world;
    FrameworkObserver& framework_observer;
    FaultTracker& book;
    // Called before a call is counted as a trigger.
    std::function<void(FaultTrigger::On on)> before_call;
    // Called after each message that can be a trigger has been counted.
    std::function<void()> after_count;
  };

  explicit FaultyConnections(Options options) : options_(std::move(options)) {}

  [[nodiscard]] bool reachable() const override;
  void on_opened(Session& session, bool v0) override;
  void on_ended(SessionId session) override;
  [[nodiscard]] CallOutcome on_call(Session& session, const Body& call) override;
  [[nodiscard]] std::uint32_t on_event(Session& session, const Body& event) override;
  [[nodiscard]] bool sends_heartbeats(SessionId session) const override;
  void on_refused(unsigned status, std::string_view why) override;
  void report_missed_call(api::SchedulerCall call, bool v0) override;

  // break_streams() and silence_streams() return false if there is no stream to which they apply.
  [[nodiscard]] bool break_streams();
  [[nodiscard]] bool silence_streams(const FaultTracker::Entry& fault);
  void end_silence(const FaultTracker::Entry& fault);
  void end_streams();
  void stop_dropping_answers();

  // Returns true if a v0 driver has ever connected, even if it is currently looking for a leader.
  [[nodiscard]] bool has_v0_driver() const { return has_v0_driver_; }
  // Returns the number of v1 streams that were silenced so recently that the framework may not have
  // noticed yet.
  [[nodiscard]] std::uint32_t unnoticed_silences() const;
  // Returns the hostname of the agent whose task was most recently launched or updated, or an empty
  // string if there has been no task.
  [[nodiscard]] const std::string& latest_agent() const { return latest_agent_; }

 private:
  enum class Flow : std::uint8_t { Opening, Open, Silent, Ending };
  enum class Answer : std::uint8_t { None, Subscription, Reconciliation, NextUpdate };
  struct Link {
    Session* session = nullptr;
    FrameworkObserver::Connection shown;
    std::uint64_t term = 0;  // The term of the leader to which the connection was opened.
    Flow flow = Flow::Opening;
    Answer to_lose = Answer::None;
    std::uint64_t silenced_by = 0;
    Time noticed_at;
  };

  [[nodiscard]] CallOutcome fate_of(Link& line, FaultTrigger::On on);
  [[nodiscard]] bool should_drop(Link& line, const Body& event);
  void rescind(Session& session, const Accept& call);
  // Applies a RefuseLaunch fault, if one is due. Returns true if the call was answered with
  // TASK_ERROR.
  [[nodiscard]] bool refuse_launch(Session& session, const Accept& call);
  void note_agent(const Session& session, AgentId agent);
  void end(Link& line, bool abruptly);

  Options options_;
  std::map<SessionId, Link> links_;
  std::uint64_t opened_ = 0;
  // The latest leader term that was ended in order to disconnect a v0 driver.
  std::uint64_t ended_term_ = 0;
  std::string latest_agent_;
  bool has_v0_driver_ = false;
};

}  // namespace meseta::harness
