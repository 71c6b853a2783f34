#include "planning/dry_run/domain_losses.hpp"

#include <algorithm>
#include <functional>
#include <span>
#include <sstream>
#include <thread>

#include "planning/dry_run/shortage.hpp"
#include "planning/dry_run/spare_agents.hpp"
#include "planning/run/stopwatch.hpp"
#include "planning/trials/in_parallel.hpp"
#include "services/agent_filter.hpp"

namespace meseta::planning {

namespace {

constexpr unsigned kLossesAtOnceMax = 8;

// Describes the healthy instances that one service has in one failure domain.
struct Exposure {
  std::uint32_t instances = 0;
  bool all = false;
  // The name of a host in the domain that stores data of the service, or empty if there is none.
  std::string data;
};

struct LossTrial {
  std::string domain;
  std::map<std::string, Exposure> exposures;  // The instances in the domain, keyed by service name.
  // The harm that the loss causes, one line per service. It is nullopt if the loss was not
  // simulated.
  std::optional<std::string> lines;
};

// Returns one trial for each domain that has healthy instances. The domains with the most services
// come first, because there may not be time for all trials.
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
      Exposure& stake = trials[places[one.agent]].exposures[service.name];
      stake.all = ++stake.instances == healthy;
      const bool shares = !service.target.task.container.data_owner.empty();
      if (service.has_data() || service.has_bindings() || shares) stake.data = one.hostname;
    }
  }
  std::erase_if(trials, [](const LossTrial& one) { return one.exposures.empty(); });
  std::stable_sort(trials.begin(), trials.end(), [](const auto& a, const auto& b) {
    return a.exposures.size() > b.exposures.size();
  });
  return trials;
}

std::string data_harm(const std::string& service, const Exposure& stake) {
  return service + (stake.all ? " goes down and" : "") + " does not recover: it has data on " +
         stake.data + "\n";
}

// Returns the harm of the domain's loss that is certain without a simulation, one line per service.
std::string certain_harm(const LossTrial& trial) {
  std::string lines;
  for (const auto& [name, stake] : trial.exposures) {
    if (!stake.data.empty()) {
      lines += data_harm(name, stake);
    } else if (stake.all) {
      lines += name + " goes down\n";
    }
  }
  return lines;
}

// Returns the harm of a domain's loss, one line per affected service. `lacking` maps each service
// that does not recover to the cause.
std::string harm_of(const std::map<std::string, Exposure>& stakes,
                    const std::map<std::string, std::string>& lacking) {
  std::map<std::string, Exposure> concerned = stakes;
  for (const auto& [name, cause] : lacking) concerned.try_emplace(name);
  std::string lines;
  for (const auto& [name, stake] : concerned) {
    if (!stake.data.empty()) {
      lines += data_harm(name, stake);
    } else if (const auto cause = lacking.find(name); cause != lacking.end()) {
      lines +=
          name + (stake.all ? " goes down and" : "") + " does not recover: " + cause->second + "\n";
    } else if (stake.all) {
      lines += name + " goes down until it has restarted elsewhere\n";
    }
  }
  return lines;
}

// Simulates the loss of `agents`. Returns the services that do not recover, each with its cause.
std::map<std::string, std::string> lose_and_recover(ClusterCopy& copy,
                                                    const std::set<AgentId>& agents,
                                                    std::map<std::string, Exposure> stakes) {
  std::map<std::string, std::uint32_t> wanted;
  for (const services::Service& service : copy.state().services) {
    if (service.terms.job || service.removed) continue;
    const std::uint32_t healthy = std::min(healthy_instances(service), service.terms.instances);
    const std::uint32_t bound = service.has_slots() ? stakes[service.name].instances : 0;
    wanted[service.name] = healthy - std::min(healthy, bound);
  }
  // A service has recovered if it has the wanted number of healthy instances, and no live instance
  // is stale. A stale instance has outdated addresses of other services. It must restart to get the
  // new addresses, and there may be no free capacity for that restart.
  const auto is_whole = [&](const auto& one) {
    const services::Service& service = *copy.state().find(one.first);
    return healthy_instances(service) >= one.second &&
           std::none_of(service.instances.begin(), service.instances.end(), [](const auto& each) {
             return each.live() && each.stop_request.reason == services::StopReason::Stale;
           });
  };
  copy.fail_agents(agents);
  static_cast<void>(copy.run([&] { return std::all_of(wanted.begin(), wanted.end(), is_whole); },
                             [] { return false; }));
  std::map<std::string, std::string> lacking;
  for (const auto& one : wanted) {
    const services::Service& service = *copy.state().find(one.first);
    const Exposure& stake = stakes[service.name];
    if (!is_whole(one) || (stake.all && stake.data.empty() && healthy_instances(service) == 0))
      lacking[service.name] = shortage_of(copy, service);
  }
  return lacking;
}

// Loses all domains of `group` together. Returns true if the result proves that the cluster would
// also recover from the loss of each single domain.
//
// A recovery shows that enough capacity exists, but after a smaller loss the instances could be
// placed in a worse order. If a domain has n instances, the other n - 1 instances can use up the
// free capacity of at most n - 1 agents before a given instance is placed. So each service must
// have n spare agents, and no other instance may need to be placed again.
bool recovers_from_group_loss(ClusterCopy& copy, const ImageDomains& domains,
                              std::span<const LossTrial> group) {
  std::set<AgentId> agents;
  std::map<std::string, Exposure> stakes;
  std::size_t instances_max = 0;
  for (const LossTrial& trial : group) {
    agents.insert(domains.agents.at(trial.domain).begin(), domains.agents.at(trial.domain).end());
    std::size_t instances = 0;
    for (const auto& [name, stake] : trial.exposures) {
      Exposure& sum = stakes[name];
      sum = {sum.instances + stake.instances, sum.all || stake.all, stake.data};
      instances += stake.instances;
    }
    instances_max = std::max(instances_max, instances);
  }
  std::uint64_t launches = copy.state().launches;
  if (!lose_and_recover(copy, agents, stakes).empty()) return false;
  for (const auto& [name, stake] : stakes) {
    const services::Service& service = *copy.state().find(name);
    if (service.has_slots()) continue;
    launches += stake.instances;
    if (!has_spare_agents(copy, service, agents, instances_max)) return false;
  }
  return copy.state().launches <= launches;
}

// Runs `work` for each index in [0, count) in a separate process, and calls `take` with each index
// and its result. Starts no further process after `take` has returned false.
void run_losses(std::size_t count, const PieceOfWork& work,
                const std::function<bool(std::size_t, const std::string&)>& take, Duration time_max,
                DomainLosses& losses) {
  const Stopwatch watch;
  const unsigned at_once = std::clamp(std::thread::hardware_concurrency(), 1U, kLossesAtOnceMax);
  Pieces pieces;
  std::size_t next = 0;
  while ((next < count || pieces.running() > 0) && watch.elapsed() < time_max) {
    if (next < count && pieces.running() < at_once) {
      ++losses.simulations;
      if (const auto began = pieces.start(next++, work); !began)
        losses.failure = began.error().message;
    } else if (const auto done = pieces.wait(time_max - watch.elapsed()); done && done->result) {
      if (!take(done->piece, *done->result)) count = next;
    } else if (done) {
      losses.failure = done->result.error().message;
    }
  }
}

// Loses the domains in groups of `size`. If a group recovers with enough spare capacity, sets
// `lines` in the group's trials, so that they need no separate simulation.
void lose_groups(ClusterCopy& copy, const ImageDomains& domains, std::span<LossTrial> trials,
                 std::size_t size, Duration time_max, DomainLosses& losses) {
  const auto group = [&](std::size_t nth) {
    return trials.subspan(nth * size, std::min(size, trials.size() - nth * size));
  };
  const PieceOfWork work = [&](std::size_t nth) -> Result<std::string> {
    return recovers_from_group_loss(copy, domains, group(nth)) ? "ample" : "";
  };
  // Stop trying groups once the failed groups outnumber the successful groups by two.
  int patience = 2;
  const auto take = [&](std::size_t nth, const std::string& result) {
    if (result.empty()) return --patience > 0;
    for (LossTrial& trial : group(nth)) trial.lines = harm_of(trial.exposures, {});
    return ++patience > 0;
  };
  run_losses((trials.size() + size - 1) / size, work, take, time_max, losses);
  // A failure can be ignored here, because the domains of a failed group are then simulated one by
  // one.
  losses.failure.clear();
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

DomainLosses simulate_losses(ClusterCopy& copy, const ImageDomains& domains, Duration time_max,
                             std::size_t group_size) {
  const Stopwatch watch;
  DomainLosses losses{.noun = domains.noun, .domains = domains.agents.size()};
  std::vector<LossTrial> trials = loss_trials(copy.state(), domains);
  if (group_size > 1) lose_groups(copy, domains, trials, group_size, time_max / 2, losses);
  std::vector<LossTrial*> open;
  for (LossTrial& trial : trials) {
    if (!trial.lines) open.push_back(&trial);
  }
  const PieceOfWork work = [&](std::size_t i) -> Result<std::string> {
    const LossTrial& trial = *open[i];
    return harm_of(trial.exposures,
                   lose_and_recover(copy, domains.agents.at(trial.domain), trial.exposures));
  };
  const auto take = [&](std::size_t i, const std::string& lines) {
    open[i]->lines = lines;
    return true;
  };
  run_losses(open.size(), work, take, time_max - watch.elapsed(), losses);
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
