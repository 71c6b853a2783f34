// MachineStart carries out the steps that lead from a machine's folder to running daemons:
//
//     first master   keys --> etcd --> master --> joins its own cluster --> agent
//     other master   joins --> etcd as a learner --> voter --> master --> agent
//     agent          joins --> agent
//
// Each step can be repeated, so if the command is killed at any point, the next run continues the
// setup.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/accounts/token.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/machine/machine_daemons.hpp"

namespace meseta::cli {

// Returns a connection to the masters with admin rights. It authenticates with the private key of
// the cluster's certificate authority, which only master machines have.
[[nodiscard]] Result<MasterQuery> masters_as_authority(const accounts::MachineFolder& folder,
                                                       const accounts::MachineRecord& record);
[[nodiscard]] Result<MasterQuery> masters_as_machine(const accounts::MachineFolder& folder,
                                                     const accounts::MachineRecord& record);

// Returns true if this machine is a clone of a master: it does not have the master's recorded IP
// address, and the original still answers at that address.
[[nodiscard]] bool is_clone_of_master(const accounts::MachineFolder& folder,
                                      const accounts::MachineRecord& record);
// Returns the error message for a command that refuses to run because this machine is a clone of
// another machine.
[[nodiscard]] std::string clone_error(const accounts::MachineRecord& record);

struct MachineStart {
  const Flags& flags;
  const accounts::MachineFolder& folder;
  accounts::MachineRecord& record;
  MachineDaemons& daemons;

  [[nodiscard]] Result<void> create_cluster(const std::string& private_range) const;
  [[nodiscard]] Result<void> join_cluster(const std::string& token_secret,
                                          const std::string& private_range) const;
  // start_again() starts the daemons of a machine that is already set up, and await_ready() waits
  // until the daemons are ready.
  [[nodiscard]] Result<void> start_again() const;
  [[nodiscard]] Result<void> await_ready() const;
  // Changes the machine's address to the value of --ip, and stops its daemons. For a master, the
  // cluster learns the new address only at the next start.
  [[nodiscard]] Result<void> change_address() const;
  // Makes this master the only master of the cluster. Returns the names of the other master
  // machines, which it has removed.
  [[nodiscard]] Result<accounts::Names> recover() const;

 private:
  [[nodiscard]] Result<void> await(DaemonKind part,
                                   const std::function<Result<void>()>& works) const;
  [[nodiscard]] Result<void> await_page(DaemonKind part, const std::string& path) const;
  [[nodiscard]] Result<void> await_etcd() const;
  [[nodiscard]] Result<void> await_agent() const;
  [[nodiscard]] Result<void> enroll(const std::string& token_secret) const;
  [[nodiscard]] Result<void> become_voter() const;
  [[nodiscard]] Result<void> force_new_cluster() const;
  [[nodiscard]] Result<void> claim_address(const accounts::Machine& place) const;
  [[nodiscard]] Result<void> renew_own_files() const;
  [[nodiscard]] Result<void> move_member() const;
  [[nodiscard]] Result<void> finish() const;
};

}  // namespace meseta::cli
