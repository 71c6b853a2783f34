// IdentityKeeper is the agent's side of the rule that an identity belongs to one machine. The
// leader's side is transport/identity_guard.hpp.
//
// If the leader says that this machine is a copy, or that it was removed, the agent ends its tasks
// and leaves the private network. It keeps its data. A copy goes on trying to register.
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
  // All arguments must outlive it, and the reactor must not run when it is gone.
  IdentityKeeper(const DaemonServices& services, const DaemonOptions& options,
                 const LocalAgents& agents, RemoteMaster& master);

 private:
  [[nodiscard]] std::string query(NodeId node) const;
  void note_admission();
  void yield(NodeId node);
  void leave();

  DaemonServices services_;
  const DaemonOptions& options_;
  const LocalAgents& agents_;
  std::optional<accounts::MachineFolder> folder_;  // Empty in a cluster without accounts.
  FileLock process_lock_;
  bool is_copy_ = false;
  bool has_yielded_ = false;  // This process has been refused since its latest session.
  bool has_left_ = false;
};

}  // namespace meseta
