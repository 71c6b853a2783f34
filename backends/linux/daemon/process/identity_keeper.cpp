#include "backends/linux/daemon/process/identity_keeper.hpp"

#include <algorithm>
#include <utility>

#include "backends/linux/accounts/machine_marks.hpp"
#include "backends/linux/containers/private_network/agent_network.hpp"
#include "backends/linux/daemon/process/local_agents.hpp"
#include "backends/linux/daemon/transport/identity_guard.hpp"
#include "backends/linux/daemon/transport/remote_master.hpp"
#include "engine/event/messages.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta {

IdentityKeeper::IdentityKeeper(const DaemonServices& services, const DaemonOptions& options,
                               const LocalAgents& agents, RemoteMaster& master)
    : services_(services), options_(options), agents_(agents) {
  if (!options.security.machine_folder.empty()) {
    folder_.emplace(options.security.machine_folder);
    process_lock_ = accounts::announce_agent_process(*folder_, master.process());
    // Clear the removal mark. If the machine is still removed, the leader reports that again.
    accounts::mark_as_removed(*folder_, false);
    is_copy_ = accounts::is_marked_as_copy(*folder_);
  }
  master.set_claimant({.query = std::bind_front(&IdentityKeeper::query, this),
                       .admitted = [this] { note_admission(); },
                       .refused_as_copy = [this](NodeId node) { yield_identity(node); },
                       .removed = [this] { leave_cluster(); }});
}

std::string IdentityKeeper::query(NodeId node) const {
  using Doubt = IdentityClaims::Doubt;
  std::string text;
  const std::vector<NodeId>& nodes = agents_.nodes();
  const AgentId id = agents_.agents().at(std::ranges::find(nodes, node) - nodes.begin())->id();
  // Send the agent id only if it includes a cluster id. An id without a cluster could also belong
  // to an agent of another cluster.
  if (id.valid() && id.cluster.valid()) text += "&agent=" + to_string(id);
  Doubt doubt = folder_ ? accounts::doubt_of(*folder_) : Doubt::None;
  if (is_copy_) doubt = Doubt::RefusedBefore;
  return doubt == Doubt::None ? text : text + "&doubt=" + std::string(doubt_name(doubt));
}

void IdentityKeeper::note_admission() {
  has_yielded_ = false;
  if (std::exchange(is_copy_, false) && folder_) accounts::mark_as_copy(*folder_, false);
}

void IdentityKeeper::yield_identity(NodeId node) {
  Reactor& reactor = services_.reactor;
  reactor.loop().post(node, AgentRefused{Text("Another machine runs as this agent")},
                      reactor.clock().now());
  if (std::exchange(has_yielded_, true)) return;
  is_copy_ = true;
  if (folder_) accounts::mark_as_copy(*folder_, true);
  services_.log.write(
      LogLevel::Error, "machine_is_copy",
      {{"remedy", folder_ ? accounts::kAdviceToCopy
                          : "stop the other agent, or start this one with an empty --work-dir"}});
  options_.containers.private_network->withdraw();
}

// Handles the leader's report that this machine was removed. Without accounts the master has not
// been authenticated, so this function does nothing, and only the engine reacts.
void IdentityKeeper::leave_cluster() {
  if (!folder_ || std::exchange(has_left_, true)) return;
  accounts::mark_as_removed(*folder_, true);
  services_.log.write(LogLevel::Error, "machine_removed",
                      {{"remedy", "run `meseta leave` here, and then `meseta join`"}});
  Reactor& reactor = services_.reactor;
  for (const NodeId node : agents_.nodes())
    reactor.loop().post(node, UnregisterAgent{}, reactor.clock().now());
  options_.containers.private_network->withdraw();
}

}  // namespace meseta
