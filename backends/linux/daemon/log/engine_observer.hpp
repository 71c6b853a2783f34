// EngineObserver logs what happens to the master and the agents of a daemon.
//
// The engine itself writes no log. This observes the events that its components handle and what
// they want done, and also logs the steps by which containers are made.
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
  // Both must outlive it. The master need not be the leader, or be part of the loop.
  EngineObserver(EventLog& log, const Master& master) : log_(log), master_(master) {}

  void handled(const Handled& what, std::span<const Want> wants) override;
  // A failed step is a warning, any other is written at the level `debug`.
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
  // Sessions of the master, each with the kind and the id of its peer: `agent` X.
  std::map<SessionId, std::pair<std::string_view, std::string>> peers_;
  Text latest_refusal_;
  std::set<SessionId> masters_;  // Sessions of the agents here with a remote master.
};

}  // namespace meseta
