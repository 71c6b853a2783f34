// SchedulerTap is a place between schedulers and their master at which messages can be watched,
// lost and repeated. Only a simulated cluster has one.
//
// It is called in the middle of events, and must not end a session then.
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

  // Whether a scheduler can open a session now.
  [[nodiscard]] virtual bool reachable() const = 0;
  virtual void opened(Session& session, bool v0) = 0;
  // The session is being destroyed.
  virtual void ended(SessionId session) = 0;

  // Only for the calls of the scheduler itself, not for those that are made in its name.
  [[nodiscard]] virtual CallFate called(Session& session, const Body& call) = 0;
  // How often the event is to be written.
  [[nodiscard]] virtual std::uint32_t tells(Session& session, const Body& event) = 0;
  [[nodiscard]] virtual bool sends_heartbeats(SessionId session) const = 0;
  virtual void refused(unsigned status, std::string_view why) = 0;
  // A valid call that has reached no session, such as one for a former leader.
  virtual void missed(api::SchedulerCall call, bool v0) = 0;

  // These read a request of v1 or a message of v0, for the two above.
  void note_refused(const HttpRequest& request, const HttpResponse& answer);
  void note_dropped(std::string_view name, std::string_view body);
};

}  // namespace meseta
