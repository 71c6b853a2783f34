// MachineStart is the steps from the folder of a machine to daemons that work.
//
//     first master   keys --> etcd --> master --> joins its own cluster --> agent
//     other master   joins --> etcd as a learner --> voter --> master --> agent
//     agent          joins --> agent
//
// Each step can be repeated. So after a kill at any point, the next run goes on.
#pragma once

#include <functional>
#include <string>

#include "backends/linux/accounts/token.hpp"
#include "cli/linux/cluster/master_query.hpp"
#include "cli/linux/machine/machine_daemons.hpp"

namespace meseta::cli {

// For the holder of the authority's key, as an admin.
[[nodiscard]] Result<MasterQuery> masters_as_authority(const accounts::MachineFolder& folder,
                                                       const accounts::MachineRecord& record);
[[nodiscard]] Result<MasterQuery> masters_as_machine(const accounts::MachineFolder& folder,
                                                     const accounts::MachineRecord& record);

// Returns true if this machine is a copy of a master that still answers at its recorded address.
[[nodiscard]] bool is_copy_of_master(const accounts::MachineFolder& folder,
                                     const accounts::MachineRecord& record);
// Returns the sentence with which a command refuses to run on a copy.
[[nodiscard]] std::string copy_refusal(const accounts::MachineRecord& record);

struct MachineStart {
  const Flags& flags;
  const accounts::MachineFolder& folder;
  accounts::MachineRecord& record;
  MachineDaemons& daemons;

  [[nodiscard]] Result<void> found_cluster(const std::string& private_range) const;
  [[nodiscard]] Result<void> join_cluster(const std::string& token_secret,
                                          const std::string& private_range) const;
  // These two are for a machine that is complete.
  [[nodiscard]] Result<void> start_again() const;
  [[nodiscard]] Result<void> await_work() const;
  // Gives the machine the address of --ip, and stops its daemons for that. A master has moved only
  // after its next start.
  [[nodiscard]] Result<void> move() const;
  // Makes this master the only one. Returns the names of the others.
  [[nodiscard]] Result<accounts::Names> recover() const;

 private:
  [[nodiscard]] Result<void> await(Part part, const std::function<Result<void>()>& works) const;
  [[nodiscard]] Result<void> await_page(Part part, const std::string& path) const;
  [[nodiscard]] Result<void> await_etcd() const;
  [[nodiscard]] Result<void> await_agent() const;
  [[nodiscard]] Result<void> enroll(const std::string& token_secret) const;
  [[nodiscard]] Result<void> become_voter() const;
  [[nodiscard]] Result<void> go_on_alone() const;
  [[nodiscard]] Result<void> claim_address(const accounts::Machine& place) const;
  [[nodiscard]] Result<void> renew_own_files() const;
  [[nodiscard]] Result<void> move_member() const;
  [[nodiscard]] Result<void> finish() const;
};

}  // namespace meseta::cli
