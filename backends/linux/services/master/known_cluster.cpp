#include "backends/linux/services/master/known_cluster.hpp"

#include <set>
#include <utility>

#include "api/framework_codec.hpp"
#include "backends/linux/services/master/entry_format.hpp"

namespace meseta {

void KnownCluster::apply(const ClusterUpdate& update, Time now) {
  constexpr Duration kLeavingMax = minutes(10);
  std::erase_if(removing_, [&](const auto& one) { return now - one.second > kLeavingMax; });
  for (const ClusterUpdate::Agent& agent : update.agents) {
    ++agents_revision_;
    const AgentId id = api::FrameworkCodec::agent_id_of(agent.id);
    ips_.erase(id);
    if (AgentInfo info; decode_entry({agent.info}, info)) {
      if (!info.ip.empty()) ips_[id] = info.ip;
      agents_[agent.id] = {id, make_ref(std::move(info)), agent.offered};
      id_texts_[id] = agent.id;
    } else {
      id_texts_.erase(id);
      agents_.erase(agent.id);
      agent_problems_.erase(id);
    }
  }
  if (update.abilities) abilities_ = update.abilities;
  if (update.owners) owners_ = *update.owners;
  if (update.quota_limits) quota_limits_ = *update.quota_limits;
  if (update.absent_agents) {
    absent_agents_.clear();
    for (const std::string& bytes : *update.absent_agents) {
      if (AgentInfo info; decode_entry({bytes}, info))
        absent_agents_.push_back(make_ref(std::move(info)));
    }
  }
  for (const auto& [id, problem] : update.network.agent_problems)
    agent_problems_[api::FrameworkCodec::agent_id_of(id)] = problem;
  for (const auto& [port, hostname] : update.network.used_ports) used_ports_[port] = hostname;
  if (update.network.problems) problems_ = *update.network.problems;
  const auto replace = [](auto& by_name, const auto& all) {
    by_name.clear();
    for (const auto& one : all) by_name.emplace(one.name, one);
  };
  if (update.frameworks) replace(frameworks_, *update.frameworks);
  if (update.volumes) replace(volumes_, *update.volumes);
}

std::vector<services::KnownAgent> KnownCluster::agents() const {
  std::vector<services::KnownAgent> all;
  all.reserve(agents_.size());
  for (const auto& [id, agent] : agents_) all.push_back(agent);
  return all;
}

std::string KnownCluster::id_text(AgentId agent) const {
  const auto found = id_texts_.find(agent);
  return found == id_texts_.end() ? "" : found->second;
}

std::string KnownCluster::network_problem(AgentId agent) const {
  const auto found = agent_problems_.find(agent);
  return found != agent_problems_.end()
             ? found->second
             : "has no private network (its agent runs an earlier release)";
}

std::string KnownCluster::host_using(const services::PublishedPort& port) const {
  const auto found = used_ports_.find(port.key());
  return found == used_ports_.end() ? "" : found->second;
}

std::string KnownCluster::host_offering(const services::PublishedPort& port) const {
  for (const auto& [id, agent] : agents_) {
    if (agent.info->resources.ports().contains(port.port) && network_problem(agent.id).empty())
      return agent.info->hostname.str();
  }
  return "";
}

std::vector<std::string> KnownCluster::names() const {
  std::set<std::string> all;
  for (const auto& [name, framework] : frameworks_) all.insert(name);
  for (const auto& [name, volume] : volumes_) all.insert(name);
  return {all.begin(), all.end()};
}

std::vector<const SeenFramework*> KnownCluster::frameworks(const std::string& name) const {
  std::vector<const SeenFramework*> all;
  for (auto [one, end] = frameworks_.equal_range(name); one != end; ++one) {
    if (!removing_.contains(one->second.id)) all.push_back(&one->second);
  }
  return all;
}

std::vector<const SeenVolume*> KnownCluster::volumes(const std::string& name) const {
  std::vector<const SeenVolume*> all;
  for (auto [one, end] = volumes_.equal_range(name); one != end; ++one) {
    if (!removing_.contains(one->second.mark)) all.push_back(&one->second);
  }
  return all;
}

}  // namespace meseta
