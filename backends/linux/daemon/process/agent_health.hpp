// AgentHealth is what keeps the agents of a daemon from running tasks: a full disk, or a checkpoint
// that cannot be written. With such a trouble an agent is degraded.
//
// It looks each second. A full disk counts only if a collection of sandboxes has not helped. The
// trouble then names the disk, and as soon as that is known, what has filled it.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/launcher/sandbox_gc.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"

namespace meseta {

class AgentHealth {
 public:
  // The reactor must not run when this or `collector` is gone.
  AgentHealth(const DaemonServices& services, SandboxGc& collector)
      : services_(services), collector_(collector) {}

  // The folders of all agents are on one disk.
  void add(NodeId agent, const std::string& folder);
  // Empty if there is none.
  [[nodiscard]] const std::string& trouble() const { return trouble_; }

 private:
  void look();
  [[nodiscard]] std::string find_trouble() const;
  void judge();
  void find_disk_user();

  DaemonServices services_;
  SandboxGc& collector_;
  std::vector<NodeId> agents_;
  std::string folder_;
  std::string trouble_;
  std::string disk_user_;  // The result of the latest search. Empty while the disk is not full.
  Time next_search_;
};

}  // namespace meseta
