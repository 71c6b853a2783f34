// UsageRecorder is the observer that records the agents and tasks of a leading master.
//
//     news of the master --> queue --each tick, if the writer is idle--> UsageWriter --> files
//
// The engine never waits for the disk. Events for which the queue has no room are counted.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <unordered_map>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/usage/demand_ages.hpp"
#include "backends/linux/daemon/usage/usage_writer.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

class UsageRecorder {
 public:
  struct Options {
    std::string folder;
    std::int64_t bytes_max = 0;
    std::uint32_t queue_max = 0;
  };

  // The references must outlive it, and the reactor must not run after its end.
  UsageRecorder(Reactor& reactor, EventLog& log, const Master& master, Options options);
  ~UsageRecorder();
  UsageRecorder(const UsageRecorder&) = delete;
  UsageRecorder& operator=(const UsageRecorder&) = delete;

  void handled(const Handled& what, std::span<const Want> wants, std::span<const MasterNews> news);

 private:
  // What an agent has said when it asked to register.
  struct Report {
    Time at;
    std::map<TaskId, Time> since;  // When its tasks reached their states.
  };

  void note(const MasterNews& news, const Handled& what);
  void add_task(const MasterNews& news, const Handled& what);
  void end_task(const StatusUpdate& status, Time now);
  void enqueue(UsageEvent event, Time now);
  void tick();
  void report(UsageFolder::Outcome outcome);
  void hand_over(Time now, bool new_file);
  void end_term();

  Reactor& reactor_;
  EventLog& log_;
  const Master& master_;
  Options options_;
  bool leads_ = false;
  std::string cluster_;
  DemandAges demands_;
  std::map<AgentId, std::shared_ptr<const UsageAgent>> agents_;
  std::unordered_map<TaskId, std::shared_ptr<const UsageTask>, LookupHash> tasks_;
  std::map<AgentId, Report> reports_;  // An unreachable agent is added in a later event.
  UsageBatch batch_;
  Time handed_;  // The latest batch.
  UsageFolder::Outcome outcome_;
  UsageWriter writer_;
};

}  // namespace meseta
