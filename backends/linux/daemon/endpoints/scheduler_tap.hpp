// SchedulerTap is a hook between schedulers and their master that can observe, drop and duplicate
// messages. Only a simulated cluster has a tap.
//
// The tap's functions are called while the engine is handling an event, so they must not end a
// session directly.
#pragma once

#include <cstdint>
#include <string_view>

#include "backends/linux/daemon/endpoints/scheduler_gate.hpp"
#include "backends/linux/io/net/http_message.hpp"

namespace meseta {

class SchedulerTap {
 public:
  using Session = SchedulerGate::Session;

  SchedulerTap() = default;
  SchedulerTap(const SchedulerTap&) = delete;
  SchedulerTap& operator=(const SchedulerTap&) = delete;
  virtual ~SchedulerTap() = default;

  // Returns true if schedulers can currently open a session with the master.
  [[nodiscard]] virtual bool reachable() const = 0;
  virtual void on_opened(Session& session, bool v0) = 0;
  // Called when the session object is being destroyed.
  virtual void on_ended(SessionId session) = 0;

  // Called for each call that the scheduler itself makes, but not for messages that are sent on its
  // behalf. Returns what must happen to the call.
  [[nodiscard]] virtual CallOutcome on_call(Session& session, const Body& call) = 0;
  // Called before an event is written to the scheduler. Returns how many times to write it: 0 drops
  // the event, and 2 duplicates it.
  [[nodiscard]] virtual std::uint32_t on_event(Session& session, const Body& event) = 0;
  [[nodiscard]] virtual bool sends_heartbeats(SessionId session) const = 0;
  virtual void on_refused(unsigned status, std::string_view why) = 0;
  // Called for a valid call that did not reach any session, such as a call that was sent to a
  // former leader.
  virtual void report_missed_call(api::SchedulerCall call, bool v0) = 0;

  // report_refused() reports a refused v1 request to on_refused() and, if the call parses, to
  // report_missed_call(). report_dropped() reports a dropped v0 message to report_missed_call().
  void report_refused(const HttpRequest& request, const HttpResponse& answer);
  void report_dropped(std::string_view name, std::string_view body);
};

}  // namespace meseta
