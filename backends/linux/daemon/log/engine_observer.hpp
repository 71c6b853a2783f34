// EngineObserver logs what happens to the master and the agents of a daemon.
//
// The engine itself writes no log. This class observes the events that the engine's components
// handle and the actions that they request. It also logs the steps of creating a container.
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "backends/linux/containers/common/container_steps.hpp"
#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/log/preemption_log.hpp"
#include "engine/loop/dispatcher.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class EngineObserver final : public Observer {
 public:
  // `log` and `master` must outlive the observer. The master need not be the leader, and need not
  // be added to the event loop.
  EngineObserver(EventLog& log, const Master& master) : log_(log), master_(master) {}

  void handled(const Handled& what, std::span<const Want> wants) override;
  // Logs a step of creating a container: a failed step as a warning, and any other step at the
  // level `debug`.
  void container_step(const ContainerEvent& event);

 private:
  void log_event(const Event& event);
  void log_session_end(const SessionClosed& report);
  void log_message(SessionId session, const Body& message);
  void log_record(const Record& record);
  void log_refusal(const AgentRefused& refusal);

  EventLog& log_;
  const Master& master_;
  PreemptionLog preemptions_{log_, master_};
  // Maps each session of the master to the kind of its peer ("agent" or "framework") and the peer's
  // id.
  std::map<SessionId, std::pair<std::string_view, std::string>> peers_;
  Text latest_refusal_;
  // The sessions between the agents of this daemon and a remote master.
  std::set<SessionId> masters_;
};

}  // namespace meseta
