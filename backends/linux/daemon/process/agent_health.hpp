// AgentHealth detects problems that keep the agents of a daemon from running tasks: a full disk, or
// a checkpoint that cannot be written. An agent with such a problem is called degraded.
//
// The check runs each second. A full disk counts only if garbage collection of sandboxes has not
// freed enough space. The description of the problem then names the disk and, once a search has
// found it, the largest user of the disk.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/launcher/sandbox_gc.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"

namespace meseta {

class AgentHealth {
 public:
  // The reactor must not run after this object or `collector` has been destroyed.
  AgentHealth(const DaemonServices& services, SandboxGc& collector)
      : services_(services), collector_(collector) {}

  // Adds an agent to watch. The folders of all agents must be on the same disk.
  void add(NodeId agent, const std::string& folder);
  // Returns a description of the current problem, or an empty string if there is none.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  void poll();
  [[nodiscard]] std::string find_problem() const;
  void update_problem();
  void find_disk_user();

  DaemonServices services_;
  SandboxGc& collector_;
  std::vector<NodeId> agents_;
  std::string folder_;
  std::string problem_;
  // The largest user of the disk, as found by the latest search. Empty while the disk is not full.
  std::string disk_user_;
  Time next_search_;
};

}  // namespace meseta
