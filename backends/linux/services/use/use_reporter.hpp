// A UseReporter is the loop in which one agent measures its instances, and tells the leader.
//
// It measures all of them at each kUseReportInterval, and a new one also in its first two seconds.
// It reports after each measurement, and when an instance has ended. An agent without instances and
// volumes sends nothing.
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
  // What it refers to must outlive it, and the reactor must not run when it is gone.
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
  void follow_tasks();
  void look();
  // `took`: the time of the measurement before.
  void report_and_pause(Duration took);

  Options options_;
  VolumeWalks volumes_{options_.reactor, options_.work};
  std::map<TaskId, UseMeter> meters_;
  Time all_due_;
  bool news_ = false;
};

}  // namespace meseta
