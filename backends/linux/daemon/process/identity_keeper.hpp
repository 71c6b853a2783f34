// IdentityKeeper is the agent's side of the rule that only one machine may use an agent's identity.
// The leader's side is in transport/identity_guard.hpp.
//
// If the leader reports that this machine is a copy of another machine, or that it was removed from
// the cluster, the agent kills its tasks and leaves the private network. It keeps its data. A copy
// keeps trying to register.
#pragma once

#include <optional>
#include <string>

#include "backends/linux/accounts/machine_folder.hpp"
#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "backends/linux/io/os/file_lock.hpp"

namespace meseta {

class LocalAgents;
class RemoteMaster;

class IdentityKeeper {
 public:
  // All arguments must outlive the keeper. The reactor must not run after the keeper is destroyed.
  IdentityKeeper(const DaemonServices& services, const DaemonOptions& options,
                 const LocalAgents& agents, RemoteMaster& master);

 private:
  [[nodiscard]] std::string query(NodeId node) const;
  void note_admission();
  void yield_identity(NodeId node);
  void leave_cluster();

  DaemonServices services_;
  const DaemonOptions& options_;
  const LocalAgents& agents_;
  // The machine's folder. Nullopt in a cluster without accounts.
  std::optional<accounts::MachineFolder> folder_;
  FileLock process_lock_;
  bool is_copy_ = false;
  // True if the leader has refused this process as a copy since the process was last admitted.
  bool has_yielded_ = false;
  bool has_left_ = false;
};

}  // namespace meseta
