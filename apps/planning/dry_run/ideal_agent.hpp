// An IdealAgent is a simulated agent on which every program works. Its tasks are healthy
// immediately, end immediately when they are killed, and cause no events in between. It starts with
// the tasks of a real agent.
#pragma once

#include <map>
#include <vector>

#include "engine/event/event.hpp"
#include "engine/event/outbox.hpp"

namespace meseta::planning {

// The payloads that make a task finish by itself: a step after 1 second, a job after 10 seconds.
inline constexpr const char* kIdealStep = "step";
inline constexpr const char* kIdealJob = "job";

// Records the activity of all ideal agents together.
struct AgentActivity {
  struct Victim {
    FrameworkId framework;
    Ref<TaskInfo> task;
    Ref<PreemptionCause> cause;
  };

  Time latest;  // The last time at which a task started or ended.
  std::uint64_t updates = 0;
  std::vector<Victim> victims;
};

class IdealAgent final : public Component {
 public:
  // `registration` and `activity` must outlive this object. The agent registers with the master
  // when it receives SessionOpened.
  IdealAgent(const RegisterAgent& registration, AgentActivity& activity)
      : registration_(registration), activity_(activity) {}

  void handle(const Event& event, Time now, Outbox& out) override;

 private:
  void open(SessionId session, Time now, Outbox& out);
  void add_task(FrameworkId framework, const Ref<TaskInfo>& task, Time now, Outbox& out);
  void send_update(const TaskId& task, TaskState state, StatusReason reason, Time now, Outbox& out);
  void end(const TaskId& task, TaskState state, StatusReason reason, Time now, Outbox& out);
  void kill(const KillTask& order, Time now, Outbox& out);
  void drain(const Drain& order, Time now, Outbox& out);

  const RegisterAgent& registration_;
  AgentActivity& activity_;
  SessionId session_;
  std::map<TaskId, Ref<TaskInfo>> tasks_;
  // The tasks that finish by themselves, indexed by the `owner` field of their alarm.
  std::vector<TaskId> finishing_;
};

}  // namespace meseta::planning
