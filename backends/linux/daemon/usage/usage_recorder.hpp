// UsageRecorder is the observer that records the agents and tasks of a leading master.
//
//     news of the master --> queue --each tick, if the writer is idle--> UsageWriter --> files
//
// The engine never waits for the disk. If the queue is full, further events are dropped and
// counted.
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

  // All reference arguments must outlive this object, and this object must exist as long as the
  // reactor runs.
  UsageRecorder(Reactor& reactor, EventLog& log, const Master& master, Options options);
  ~UsageRecorder();
  UsageRecorder(const UsageRecorder&) = delete;
  UsageRecorder& operator=(const UsageRecorder&) = delete;

  void handled(const Handled& what, std::span<const Want> wants,
               std::span<const MasterNews> updates);

 private:
  // The data from an agent's registration message that are needed when its tasks are added.
  struct Report {
    Time at;
    // The time at which each of the agent's tasks reached its current state.
    std::map<TaskId, Time> since;
  };

  void apply_update(const MasterNews& update, const Handled& what);
  void add_task(const MasterNews& update, const Handled& what);
  void end_task(const StatusUpdate& status, Time now);
  void enqueue(UsageEvent event, Time now);
  void tick();
  void report(UsageFolder::Outcome outcome);
  void submit_batch(Time now, bool new_file);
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
  // The recent registration of each agent. It is kept because an agent that was unreachable is
  // added only in a later event.
  std::map<AgentId, Report> reports_;
  UsageBatch batch_;
  Time submitted_at_;  // The time at which the latest batch was handed to the writer.
  UsageFolder::Outcome outcome_;
  UsageWriter writer_;
};

}  // namespace meseta
