#include "planning/dry_run/domain_losses.hpp"

#include <algorithm>
#include <sstream>
#include <thread>

#include "planning/dry_run/shortage.hpp"
#include "planning/run/stopwatch.hpp"
#include "planning/trials/in_parallel.hpp"
#include "services/agent_filter.hpp"

namespace meseta::planning {

namespace {

constexpr unsigned kLossesAtOnceMax = 8;

// What a service has in a domain.
struct Stake {
  std::uint32_t instances = 0;
  bool all = false;
  std::string data;  // A host with one of its volumes.
};

struct LossTrial {
  std::string domain;
  std::map<std::string, Stake> stakes;  // By service.
  std::optional<std::string> lines;     // Nothing: it was not simulated.
};

// Without the domains that have no instances. The fullest come first, as time may run out.
std::vector<LossTrial> loss_trials(const services::State& state, const ImageDomains& domains) {
  std::vector<LossTrial> trials;
  std::map<AgentId, std::size_t> places;
  for (const auto& [name, agents] : domains.agents) {
    for (const AgentId agent : agents) places[agent] = trials.size();
    trials.push_back({.domain = name});
  }
  for (const services::Service& service : state.services) {
    if (service.terms.job || service.removed) continue;
    const std::uint32_t healthy = healthy_instances(service);
    for (const services::Instance& one : service.instances) {
      if (!one.listed() || !places.contains(one.agent)) continue;
      Stake& stake = trials[places[one.agent]].stakes[service.name];
      stake.all = ++stake.instances == healthy;
      const bool shares = !service.target.task.container.data_of.empty();
      if (service.has_data() || service.has_bindings() || shares) stake.data = one.hostname;
    }
  }
  std::erase_if(trials, [](const LossTrial& one) { return one.stakes.empty(); });
  std::stable_sort(trials.begin(), trials.end(),
                   [](const auto& a, const auto& b) { return a.stakes.size() > b.stakes.size(); });
  return trials;
}

std::string data_harm(const std::string& service, const Stake& stake) {
  return service + (stake.all ? " goes down and" : "") + " does not recover: it has data on " +
         stake.data + "\n";
}

// What needs no simulation.
std::string certain_harm(const LossTrial& trial) {
  std::string lines;
  for (const auto& [name, stake] : trial.stakes) {
    if (!stake.data.empty()) {
      lines += data_harm(name, stake);
    } else if (stake.all) {
      lines += name + " goes down\n";
    }
  }
  return lines;
}

std::string simulated_harm(ClusterCopy& copy, const std::set<AgentId>& agents,
                           std::map<std::string, Stake> stakes) {
  std::map<std::string, std::uint32_t> wanted;
  for (const services::Service& service : copy.state().services) {
    if (service.terms.job || service.removed) continue;
    const std::uint32_t healthy = std::min(healthy_instances(service), service.terms.instances);
    const std::uint32_t bound = service.has_slots() ? stakes[service.name].instances : 0;
    wanted[service.name] = healthy - std::min(healthy, bound);
  }
  // An instance that must restart for new addresses may find no room for that.
  const auto is_whole = [&](const auto& one) {
    const services::Service& service = *copy.state().find(one.first);
    return healthy_instances(service) >= one.second &&
           std::none_of(service.instances.begin(), service.instances.end(), [](const auto& each) {
             return each.live() && each.departure.reason == services::StopReason::Stale;
           });
  };
  copy.lose(agents);
  static_cast<void>(copy.run([&] { return std::all_of(wanted.begin(), wanted.end(), is_whole); },
                             [] { return false; }));
  std::string lines;
  for (const auto& one : wanted) {
    const services::Service& service = *copy.state().find(one.first);
    const Stake& stake = stakes[service.name];
    if (!stake.data.empty()) {
      lines += data_harm(service.name, stake);
    } else if (!is_whole(one) || (stake.all && healthy_instances(service) == 0)) {
      lines += service.name + (stake.all ? " goes down and" : "") +
               " does not recover: " + shortage_of(copy, service) + "\n";
    } else if (stake.all) {
      lines += service.name + " goes down until it has restarted elsewhere\n";
    }
  }
  return lines;
}

}  // namespace

Result<ImageDomains> image_domains(const ClusterImage& cluster, const std::string& kind) {
  std::set<Text> known;
  std::map<Text, std::size_t> hosts;
  for (const ImageAgent& agent : cluster.agents) {
    known.insert(agent.registration.info->domain);
    ++hosts[agent.registration.info->hostname];
  }
  ImageDomains all{.noun = kind};
  if (kind.empty()) all.noun = known.size() > 1 ? "domain" : "agent";
  bool found = all.noun == "agent";
  for (const ImageAgent& agent : cluster.agents) {
    const AgentInfo& info = *agent.registration.info;
    const auto value = all.noun == "agent" ? std::nullopt : services::property_of(info, all.noun);
    found = found || value;
    const std::string alone =
        info.hostname.str() + (hosts[info.hostname] > 1 ? " (" + agent.id + ")" : "");
    all.agents[value.value_or(alone)].insert(agent.registration.agent);
  }
  if (found) return all;
  return refuse("--failure-domain: no agent has '" + kind +
                "'; expected agent, domain, region, zone or the name of an attribute");
}

DomainLosses lose_each(ClusterCopy& copy, const ImageDomains& domains, Duration time_max) {
  const Stopwatch watch;
  DomainLosses losses{.noun = domains.noun, .domains = domains.agents.size()};
  std::vector<LossTrial> trials = loss_trials(copy.state(), domains);
  const PieceOfWork work = [&](std::size_t i) -> Result<std::string> {
    return simulated_harm(copy, domains.agents.at(trials[i].domain), trials[i].stakes);
  };
  const unsigned at_once = std::clamp(std::thread::hardware_concurrency(), 1U, kLossesAtOnceMax);
  Pieces pieces;
  std::size_t next = 0;
  while ((next < trials.size() || pieces.running() > 0) && watch.elapsed() < time_max) {
    if (next < trials.size() && pieces.running() < at_once) {
      if (const auto began = pieces.start(next++, work); !began)
        losses.failure = began.error().message;
    } else if (const auto done = pieces.wait(time_max - watch.elapsed()); done && done->result) {
      trials[done->piece].lines = *done->result;
    } else if (done) {
      losses.failure = done->result.error().message;
    }
  }
  for (const LossTrial& trial : trials) {
    if (!trial.lines) losses.left_out.push_back(trial.domain);
    DomainLosses::Harm harm{.domain = trial.domain};
    std::istringstream lines(trial.lines.value_or(certain_harm(trial)));
    for (std::string line; std::getline(lines, line);) harm.lines.push_back(line);
    if (!harm.lines.empty()) losses.harms.push_back(std::move(harm));
  }
  return losses;
}

}  // namespace meseta::planning
