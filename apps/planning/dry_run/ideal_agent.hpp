// An IdealAgent is an agent on which every program works: tasks are healthy at once, end at once
// when they are killed, and cause no events in between. It begins with the tasks of a real agent.
#pragma once

#include <map>
#include <vector>

#include "engine/event/event.hpp"
#include "engine/event/outbox.hpp"

namespace meseta::planning {

// The payloads of tasks that finish by themselves.
inline constexpr const char* kIdealStep = "step";
inline constexpr const char* kIdealJob = "job";

// What all agents have done.
struct AgentActivity {
  struct Victim {
    FrameworkId framework;
    Ref<TaskInfo> task;
    Ref<PreemptionCause> cause;
  };

  Time latest;  // A task began or ended.
  std::uint64_t updates = 0;
  std::vector<Victim> victims;
};

class IdealAgent final : public Component {
 public:
  // Both must outlive it. It registers on SessionOpened.
  IdealAgent(const RegisterAgent& registration, AgentActivity& activity)
      : registration_(registration), activity_(activity) {}

  void handle(const Event& event, Time now, Outbox& out) override;

 private:
  void open(SessionId session, Time now, Outbox& out);
  void keep(FrameworkId framework, const Ref<TaskInfo>& task, Time now, Outbox& out);
  void tell(const TaskId& task, TaskState state, StatusReason reason, Time now, Outbox& out);
  void end(const TaskId& task, TaskState state, StatusReason reason, Time now, Outbox& out);
  void kill(const KillTask& order, Time now, Outbox& out);
  void drain(const Drain& order, Time now, Outbox& out);

  const RegisterAgent& registration_;
  AgentActivity& activity_;
  SessionId session_;
  std::map<TaskId, Ref<TaskInfo>> tasks_;
  std::vector<TaskId> finishing_;  // By the owner of their alarm.
};

}  // namespace meseta::planning
