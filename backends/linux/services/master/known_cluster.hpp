// KnownCluster is the view of the cluster that the namespaces' thread has. It is built by applying
// all ClusterUpdate from the master in order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "backends/linux/services/master/thread_messages.hpp"
#include "services/policy.hpp"

namespace meseta {

class KnownCluster {
 public:
  void apply(const ClusterUpdate& update, Time now);
  // Records that the framework with this id, or the volume with this mark, is being removed. It is
  // then hidden, although delayed news from the master may still list it.
  void note_removing(const std::string& id, Time now) { removing_[id] = now; }

  [[nodiscard]] std::vector<services::KnownAgent> agents() const;
  // Returns the agents that are in the registry but not connected.
  [[nodiscard]] const std::vector<Ref<AgentInfo>>& absent_agents() const { return absent_agents_; }
  // Returns the agent's id as the master writes it, or an empty string if the agent is not
  // connected.
  [[nodiscard]] std::string id_text(AgentId agent) const;
  [[nodiscard]] const std::map<AgentId, Text>& ips() const { return ips_; }
  [[nodiscard]] std::uint64_t agents_revision() const { return agents_revision_; }
  [[nodiscard]] const services::ClusterAbilities* abilities() const { return abilities_.get(); }
  [[nodiscard]] const std::vector<services::QuotaLimit>& quota_limits() const {
    return quota_limits_;
  }
  [[nodiscard]] const NamespaceOwners& owners() const { return owners_; }
  // Returns the namespace names that occur among the known frameworks and volumes.
  [[nodiscard]] std::vector<std::string> names() const;
  // frameworks() and volumes() return the frameworks and volumes for the namespace `name`, except
  // for those that are being removed.
  [[nodiscard]] std::vector<const SeenFramework*> frameworks(const std::string& name) const;
  [[nodiscard]] std::vector<const SeenVolume*> volumes(const std::string& name) const;

  // Returns the reason why the agent cannot use the private network, or an empty string if it can.
  // See services::Host.
  [[nodiscard]] std::string network_problem(AgentId agent) const;
  [[nodiscard]] const std::vector<std::string>& network_problems() const { return problems_; }
  // Returns the hostname of a machine on which another program uses the port, or an empty string if
  // there is none.
  [[nodiscard]] std::string host_using(const services::PublishedPort& port) const;
  // Returns the hostname of an agent that has the private network and offers the port as a
  // resource, or an empty string if there is none.
  [[nodiscard]] std::string host_offering(const services::PublishedPort& port) const;

 private:
  std::map<std::string, services::KnownAgent> agents_;
  std::map<AgentId, std::string> id_texts_;
  std::vector<Ref<AgentInfo>> absent_agents_;
  std::map<AgentId, Text> ips_;  // The IP address of each agent that has announced one.
  std::uint64_t agents_revision_ = 1;
  std::multimap<std::string, SeenFramework> frameworks_;
  std::multimap<std::string, SeenVolume> volumes_;
  std::map<std::string, Time> removing_;
  std::map<AgentId, std::string> agent_problems_;
  std::map<std::uint32_t, std::string> used_ports_;
  std::vector<std::string> problems_;
  std::shared_ptr<const services::ClusterAbilities> abilities_;
  std::vector<services::QuotaLimit> quota_limits_;
  NamespaceOwners owners_;
};

}  // namespace meseta
