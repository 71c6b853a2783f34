#include "planning/dry_run/dry_run.hpp"

#include <algorithm>

#include "api/framework_codec.hpp"
#include "engine/base/try.hpp"
#include "planning/dry_run/domain_losses.hpp"
#include "planning/dry_run/image_teams.hpp"
#include "planning/dry_run/shortage.hpp"
#include "planning/dry_run/unchecked_needs.hpp"
#include "planning/run/stopwatch.hpp"
#include "services/abilities/needs.hpp"
#include "services/job_runs.hpp"
#include "services/report/condition.hpp"
#include "services/status.hpp"

namespace meseta::planning {

namespace {

using ServiceStage = services::Service::Stage;

FrameworkId register_owner(ClusterImage& cluster, DryRunChange& change) {
  auto& all = cluster.frameworks;
  auto own = std::find_if(all.begin(), all.end(), [&](const ImageFramework& one) {
    return !one.id.empty() && one.id == change.framework_id;
  });
  services::Owner& owner = change.owner;
  if (own == all.end()) {
    own = all.insert(own, {.info = {.name = Text(owner.name), .principal = Text(owner.principal)}});
  }
  FrameworkInfo& info = own->info;
  owner.name = info.name.str();
  owner.principal = info.principal.str();
  if (!change.state.roles().empty()) info.roles = change.state.roles();
  info.capabilities = {.gpu_resources = change.state.needs_gpus(),
                       .reservation_refinement = true,
                       .region_aware = true};
  if (owner.in_cluster) info.drain_delay = cluster.drain_delay;
  return {kImageEpoch, static_cast<std::uint32_t>(own - all.begin())};
}

// Replaces the agent ids in `state` with the ids of the image. An agent that is missing from the
// image gets a number past the end of `cluster.agents`.
void renumber_agents(const ClusterImage& cluster, services::State& state) {
  std::map<AgentId, AgentId> ids;
  for (const ImageAgent& agent : cluster.agents) {
    ids[api::FrameworkCodec::agent_id_of(agent.id)] = agent.registration.agent;
  }
  const auto renumber = [&](AgentId& id) {
    const AgentId absent{kImageEpoch, static_cast<std::uint32_t>(ids.size())};
    id = ids.try_emplace(id, absent).first->second;
  };
  for (services::Service& service : state.services) {
    for (services::Instance& instance : service.instances) renumber(instance.agent);
    for (services::DataVolume& volume : service.volumes) renumber(volume.agent);
    for (services::Binding& binding : service.bindings) renumber(binding.agent);
  }
}

// Copies the reported abilities into the image, under the image's agent ids. All agents without a
// report form one group with unknown abilities.
void add_abilities(const services::ClusterAbilities& reported, ClusterImage& cluster) {
  services::ClusterAbilities& all = cluster.abilities;
  std::map<const services::Abilities*, std::size_t> groups;
  for (const ImageAgent& agent : cluster.agents) {
    const auto* const known = reported.find(api::FrameworkCodec::agent_id_of(agent.id));
    const auto [group, is_new] = groups.try_emplace(known, groups.size());
    if (is_new)
      all.groups.push_back({known == nullptr ? services::Abilities() : *known, 0,
                            agent.registration.info->hostname.str()});
    ++all.groups[group->second].agents;
    all.group_of[agent.registration.agent] = group->second;
  }
}

// Returns true if the agent has reported no abilities, as an agent of an earlier release does.
// `lacks` does not count, because the master itself enters what earlier releases cannot do.
bool is_unreported(const services::Abilities& agent) {
  return agent.has.empty() && agent.user.empty();
}

// Adds the service's warnings to `result`. Also sets `result.lacks_abilities` if the service needs
// an ability and may run on an agent whose abilities are unknown.
void add_warnings(const ClusterImage& cluster, const services::Service& service, DryRun& result) {
  for (const services::Condition& one : service.findings) {
    if (services::traits_of(one.kind).severity == services::kWarningSeverity)
      result.warnings.push_back(service.name + ": " + to_string(services::status_of(one)));
  }
  const auto is_on_unknown_agent = [&](const services::Instance& one) {
    const services::Abilities* const agent = cluster.abilities.find(one.agent);
    return agent != nullptr && is_unreported(*agent);
  };
  const bool has_unknown_agent = std::ranges::any_of(
      cluster.abilities.groups, [](const auto& one) { return is_unreported(one.abilities); });
  // For a job, consider all agents: its runs have ended, so it is not known where they ran.
  if (services::has_essential_needs(service, service.target.task) &&
      (service.terms.job ? has_unknown_agent
                         : std::ranges::any_of(service.instances, is_on_unknown_agent)))
    result.lacks_abilities = true;
}

// Returns an error if the master hides an instance or a volume of the service from the caller. The
// simulation would otherwise launch a duplicate of a hidden instance.
Result<void> check_visible(const ClusterImage& cluster, FrameworkId own,
                           const services::Service& service) {
  for (const services::Instance& instance : service.instances) {
    if (!instance.listed() || instance.agent.number >= cluster.agents.size()) continue;
    const ImageAgent& agent = cluster.agents[instance.agent.number];
    if (agent.hidden_use.empty()) continue;
    const auto& tasks = agent.registration.tasks;
    const bool seen = std::any_of(tasks.begin(), tasks.end(), [&](const auto& one) {
      return one.framework == own && one.task->name == instance.task;
    });
    if (!seen) return refuse("the master does not show you the instance " + instance.task.str());
  }
  for (const services::DataVolume& volume : service.volumes) {
    if (volume.phase != services::DataVolume::Phase::Ready || service.removed ||
        volume.agent.number >= cluster.agents.size())
      continue;
    if (cluster.agents[volume.agent.number].registration.total.reserved_to(volume.role).empty())
      return refuse("the master does not show you the volume " + volume.id);
  }
  return {};
}

// Prepares the jobs for the simulation. Runs that are in progress are made to finish. Schedules are
// removed, and a scheduled job that is in the file runs once, immediately.
void prepare_jobs(ClusterImage& cluster, FrameworkId own, DryRunChange& change) {
  for (services::Service& job : change.state.services) {
    if (!job.terms.job || !services::recurs(job)) continue;
    job.terms.schedule.clear();
    job.job.follows = false;
    if (change.named.contains(job.name) && job.stage != ServiceStage::Rolling)
      job.aim_at(job.target);
  }
  for (ImageAgent& agent : cluster.agents) {
    for (RegisterAgent::Running& one : agent.registration.tasks) {
      if (one.framework != own) continue;
      const services::Service* const job = change.state.find(services::service_of(one.task->name));
      if (job == nullptr || !job->terms.job) continue;
      TaskInfo run = *one.task;
      run.payload = Text(kIdealJob);
      one.task = make_ref(std::move(run));
    }
  }
}

std::string victim_line(const ClusterImage& cluster, const AgentActivity::Victim& victim) {
  const TaskInfo& task = *victim.task;
  return task.name.str() + " of " + cluster.frameworks[victim.framework.number].info.name.str() +
         " on " + cluster.agents[task.agent.number].registration.info->hostname.str() + ", role " +
         task.role.str() + ", priority " + std::to_string(victim.cause->victim_priority) +
         (victim.cause->loan ? ", to return a loan" : "");
}

}  // namespace

Result<DryRun> try_change(ClusterImage cluster, DryRunChange change) {
  const Stopwatch watch;
  const auto domains = image_domains(cluster, change.domain_kind);
  TRY(domains);
  const FrameworkId own = register_owner(cluster, change);
  add_team_limits(change.limits, own, cluster);
  renumber_agents(cluster, change.state);
  prepare_jobs(cluster, own, change);
  add_abilities(change.abilities.value_or(services::ClusterAbilities()), cluster);
  std::set<std::string> judged = change.named;
  for (const services::Service& service : change.state.services) {
    TRY(check_visible(cluster, own, service));
    if (service.stage == ServiceStage::Done &&
        healthy_instances(service) >= service.terms.instances)
      judged.insert(service.name);
  }

  ClusterCopy copy(cluster, own, std::move(change.state), change.owner);
  const auto& all = copy.state().services;
  const auto is_done = [&](const services::Service& service) {
    if (service.removed) return service.instances.empty();
    return services::is_settled(copy.state(), service) && service.stage != ServiceStage::Rolling &&
           (service.stage == ServiceStage::Done || !judged.contains(service.name));
  };
  DryRun result;
  result.finished = copy.run([&] { return std::all_of(all.begin(), all.end(), is_done); },
                             [&] { return watch.elapsed() >= change.time_max; });
  for (const auto& victim : copy.take_victims())
    result.victims.push_back(victim_line(cluster, victim));
  if (!result.finished) return result;
  for (const services::Service& service : all) {
    if (change.named.contains(service.name)) {
      add_warnings(cluster, service, result);
      for (const std::string& need : unchecked_needs(service, cluster.abilities))
        result.unchecked.push_back(service.name + ": " + need);
    }
    if (service.removed || is_done(service)) continue;
    (judged.contains(service.name) ? result.unfit_reasons : result.unrelated)
        .push_back(service.name + ": " + shortage_of(copy, service));
    if (judged.contains(service.name) && is_at_team_limit(copy, service))
      result.exceeds_team_limit = true;
  }
  if (!result.unfit_reasons.empty()) return result;
  result.losses = simulate_losses(copy, *domains, change.time_max - watch.elapsed(),
                                  change.losses_together.value_or(domains->agents.size() / 32));
  return result;
}

}  // namespace meseta::planning
