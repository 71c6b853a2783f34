// FaultyConnections is the connections of external frameworks, and what faults do to them.
//
// Only what a real cluster can do is done, and only what a framework can make up for:
//
//   1. SUBSCRIBE and TEARDOWN are never lost.
//   2. A stream of v1 that has lost an event brings no later one. Answers to RECONCILE are the
//      exception, as that looks like a lost call.
//   3. A broken link ends a driver of v0 for good. So it gets a new leader instead.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "backends/linux/daemon/endpoints/scheduler_tap.hpp"
#include "harness/faults/fault_book.hpp"
#include "harness/observer/framework_observer.hpp"

namespace meseta::harness {

class FaultyConnections final : public SchedulerTap {
 public:
  struct Options {
    LiveWorld& world;
    FrameworkObserver& framework_observer;
    FaultBook& book;
    // Called before a call is counted as a trigger.
    std::function<void(FaultTrigger::On on)> calling;
    std::function<void()> counted;  // After each message that can be a trigger.
  };

  explicit FaultyConnections(Options options) : with_(std::move(options)) {}

  [[nodiscard]] bool reachable() const override;
  void opened(Session& session, bool v0) override;
  void ended(SessionId session) override;
  [[nodiscard]] CallFate called(Session& session, const Body& call) override;
  [[nodiscard]] std::uint32_t tells(Session& session, const Body& event) override;
  [[nodiscard]] bool sends_heartbeats(SessionId session) const override;
  void refused(unsigned status, std::string_view why) override;
  void missed(api::SchedulerCall call, bool v0) override;

  // False: there is no stream that these could hit.
  [[nodiscard]] bool break_streams();
  [[nodiscard]] bool silence_streams(const FaultBook::Entry& fault);
  void end_silence(const FaultBook::Entry& fault);
  void end_streams();
  void lose_no_more_answers();

  // Returns true if a driver of v0 has ever connected. It may be looking for a leader now.
  [[nodiscard]] bool has_v0_driver() const { return has_v0_driver_; }
  // The silent streams that a framework may be about to leave.
  [[nodiscard]] std::uint32_t unnoticed() const;
  // Of the task that was last launched or has last sent an update. Empty: there was none.
  [[nodiscard]] const std::string& latest_agent() const { return latest_agent_; }

 private:
  enum class Flow : std::uint8_t { Opening, Open, Silent, Ending };
  enum class Answer : std::uint8_t { None, Subscription, Reconciliation, NextUpdate };
  struct Line {
    Session* session = nullptr;
    FrameworkObserver::Connection shown;
    std::uint64_t term = 0;  // Of its leader.
    Flow flow = Flow::Opening;
    Answer to_lose = Answer::None;
    std::uint64_t silenced_by = 0;
    Time noticed_at;
  };

  [[nodiscard]] CallFate fate_of(Line& line, FaultTrigger::On on);
  [[nodiscard]] bool loses(Line& line, const Body& event);
  void rescind(Session& session, const Accept& call);
  // Returns true if a fault has answered the call with TASK_ERROR.
  [[nodiscard]] bool refuse_launch(Session& session, const Accept& call);
  void note_agent(const Session& session, AgentId agent);
  void end(Line& line, bool abruptly);

  Options with_;
  std::map<SessionId, Line> lines_;
  std::uint64_t opened_ = 0;
  std::uint64_t ended_term_ = 0;  // The latest leadership that was ended for a driver.
  std::string latest_agent_;
  bool has_v0_driver_ = false;
};

}  // namespace meseta::harness
