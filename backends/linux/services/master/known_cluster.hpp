// KnownCluster is the cluster as the namespaces' thread knows it: the sum of all ClusterNews.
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
  void apply(const ClusterNews& news, Time now);
  // The id of a framework or the mark of a volume that is being removed. Late news still have it.
  void note_leaving(const std::string& id, Time now) { leaving_[id] = now; }

  [[nodiscard]] std::vector<services::KnownAgent> agents() const;
  // The agents of the registry that are not connected.
  [[nodiscard]] const std::vector<Ref<AgentInfo>>& absent_agents() const { return absent_agents_; }
  [[nodiscard]] std::string id_text(AgentId agent) const;  // Empty: it is not connected.
  [[nodiscard]] const std::map<AgentId, Text>& ips() const { return ips_; }
  [[nodiscard]] std::uint64_t agents_revision() const { return agents_revision_; }
  [[nodiscard]] const services::ClusterAbilities* abilities() const { return abilities_.get(); }
  [[nodiscard]] const std::vector<services::QuotaLimit>& quota_limits() const {
    return quota_limits_;
  }
  [[nodiscard]] const NamespaceOwners& owners() const { return owners_; }
  // Of frameworks and of volumes.
  [[nodiscard]] std::vector<std::string> names() const;
  // Both without those that leave.
  [[nodiscard]] std::vector<const SeenFramework*> frameworks(const std::string& name) const;
  [[nodiscard]] std::vector<const SeenVolume*> volumes(const std::string& name) const;

  // About the private network. See services::Host.
  [[nodiscard]] std::string network_obstacle(AgentId agent) const;
  [[nodiscard]] const std::vector<std::string>& network_problems() const { return problems_; }
  // A machine where a program uses the port. Empty: there is none.
  [[nodiscard]] std::string user_of(const services::PublishedPort& port) const;
  // The same for an agent that has the network, and the port among its resources.
  [[nodiscard]] std::string offerer_of(const services::PublishedPort& port) const;

 private:
  std::map<std::string, services::KnownAgent> agents_;
  std::map<AgentId, std::string> id_texts_;
  std::vector<Ref<AgentInfo>> absent_agents_;
  std::map<AgentId, Text> ips_;  // Of those that name one.
  std::uint64_t agents_revision_ = 1;
  std::multimap<std::string, SeenFramework> frameworks_;
  std::multimap<std::string, SeenVolume> volumes_;
  std::map<std::string, Time> leaving_;
  std::map<AgentId, std::string> obstacles_;
  std::map<std::uint32_t, std::string> used_ports_;
  std::vector<std::string> problems_;
  std::shared_ptr<const services::ClusterAbilities> abilities_;
  std::vector<services::QuotaLimit> quota_limits_;
  NamespaceOwners owners_;
};

}  // namespace meseta
