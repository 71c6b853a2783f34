// A UseReporter periodically measures the service instances on one agent, and reports their use to
// the leader.
//
// It measures all instances once per kUseReportInterval, and also measures a new instance twice in
// its first two seconds. It sends a report after each measurement, and when an instance has ended.
// An agent without instances and volumes sends nothing.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "backends/linux/daemon/transport/side_messages.hpp"
#include "backends/linux/services/use/use_meter.hpp"
#include "backends/linux/services/use/volume_walks.hpp"

namespace meseta {

class Agent;
class HostLauncher;

class UseReporter {
 public:
  // The referenced objects must outlive the reporter. The reactor must not run after the reporter
  // is destroyed.
  struct Options {
    Reactor& reactor;
    SideMessages& side;
    HostLauncher& launcher;
    const Agent& agent;
    NodeId node;
    std::string work;  // The agent's folder.
  };

  explicit UseReporter(Options options);
  UseReporter(const UseReporter&) = delete;
  UseReporter& operator=(const UseReporter&) = delete;

 private:
  void sync_meters();
  void measure();
  // Sends a report if anything has changed, and schedules the next measurement. `took` is the
  // duration of the measurement that has just finished.
  void report_and_pause(Duration took);

  Options options_;
  VolumeWalks volumes_{options_.reactor, options_.work};
  std::map<TaskId, UseMeter> meters_;
  Time all_due_;
  bool changed_ = false;
};

}  // namespace meseta
