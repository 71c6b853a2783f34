#include "services/reconcile/suspicion.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/probe.hpp"
#include "services/data/data_offers.hpp"
#include "services/job_runs.hpp"
#include "services/rollout.hpp"

namespace meseta::services {

namespace {

using Blame = Suspect::Blame;

// The number of agents on which a launch must fail before the version is blamed. One or two broken
// agents are common, and each further attempt delays the report of a broken version.
constexpr std::size_t kAgentsTriedMax = 3;
// The maximum number of suspects that one service remembers.
constexpr std::size_t kSuspectsMax = 1'000;
constexpr std::uint32_t kDoublingsMax = 10;
// How long an agent that failed to create a volume is not tried again, so that the offers of other
// agents can arrive.
constexpr Duration kVolumePause = seconds(5);

bool holds_for(const Suspect& suspect, std::uint32_t version) {
  return suspect.avoided && (suspect.blame == Blame::Agent || suspect.version == version);
}

bool stops_launches(const Suspect& suspect) {
  return suspect.avoided && suspect.blame != Blame::Version;
}

bool runs_elsewhere(const Service& service, const Instance& failed) {
  if (service.suspects.started_on.valid()) return true;
  return std::any_of(service.instances.begin(), service.instances.end(), [&](const Instance& one) {
    return one.is_running() && one.version == failed.version && one.agent != failed.agent;
  });
}

bool is_starting(const Service& service, std::uint32_t version) {
  return std::any_of(service.instances.begin(), service.instances.end(), [&](const Instance& one) {
    return one.is_starting() && one.version == version;
  });
}

// Records a failure on the instance's agent. Returns true if the instance was launched there
// although the agent was already known to have failed.
bool add_suspect(Service& service, const Instance& failed, Blame blame, std::string why, Time now) {
  auto& agents = service.suspects.agents;
  if (agents.size() == kSuspectsMax && !agents.contains(failed.agent)) agents.erase(agents.begin());
  Suspect& suspect = agents[failed.agent];
  const bool is_later = launch_number_of(failed.task) > suspect.last_launch;
  // Also check the list of failed launches, because a launch that hangs can last longer than the
  // suspicion.
  const auto& failures = service.suspects.failures;
  const bool is_repeated = std::any_of(failures.begin(), failures.end(), [&](const auto& one) {
    return one.instance.agent == failed.agent;
  });
  const bool was_known = is_later && (is_repeated || holds_for(suspect, failed.version));
  if (!suspect.avoided || suspect.blame != Blame::Agent) suspect.blame = blame;
  if (!why.empty()) suspect.why = std::move(why);
  suspect.hostname = failed.hostname;
  suspect.version = failed.version;
  suspect.avoided = true;
  if (is_later) {
    const Instance& latest = service.instances.empty() ? failed : service.instances.back();
    suspect.last_launch = std::max(launch_number_of(failed.task), launch_number_of(latest.task));
    ++suspect.failures;
  }
  const std::int64_t factor = std::int64_t{1} << std::min(suspect.failures - 1, kDoublingsMax);
  suspect.until = now + std::min(kFirstSuspicion * factor, kSuspicionMax);
  return was_known;
}

void back_off_agent(Service& service, const Instance& failed, Time now) {
  if (service.terms.everywhere) service.progress.backoffs[failed.agent].fail(service.terms, now);
}

void count_failure(Service& service, const Instance& failed, std::string why, Time now) {
  back_off_agent(service, failed, now);
  if (service.terms.job) {
    note_run_end(service, failed, TaskState::Failed, std::move(why), now);
  } else {
    note_failure(service, failed.version, std::move(why), now);
  }
}

void settle_blame(Service& service, std::uint32_t version, Blame blame) {
  for (auto& [agent, suspect] : service.suspects.agents) {
    if (suspect.blame == Blame::Open && suspect.version == version) suspect.blame = blame;
  }
}

std::size_t agents_tried(const Suspects& suspects) {
  std::set<AgentId> agents;
  for (const Suspects::Failure& one : suspects.failures) agents.insert(one.instance.agent);
  return agents.size();
}

void drop_failures(Suspects& suspects) {
  suspects.failures.clear();
  suspects.exhausted = false;
}

void assign_blame(Service& service, Time now) {
  Suspects& suspects = service.suspects;
  const Instance latest = suspects.failures.back().instance;
  if (runs_elsewhere(service, latest)) {
    service.backoff.fail(service.terms, now);
  } else if (is_starting(service, latest.version)) {
    return;
  } else {
    suspects.failing_version = latest.version;
    settle_blame(service, latest.version, Blame::Version);
    for (const auto& [failed, why] : suspects.failures) count_failure(service, failed, why, now);
  }
  drop_failures(suspects);
}

// Returns true if the recorded launch failures, of which `latest` is the most recent, say nothing
// about the next launch.
bool are_outdated(const Service& service, const Instance& latest) {
  const bool is_launched = service.terms.job || is_acceptable(service, {.version = latest.version});
  return !is_launched ||
         (!service.suspects.agents.contains(latest.agent) && !is_starting(service, latest.version));
}

// Returns true for a service with `instances: all` if launches have failed on too few agents so far
// to blame the version.
bool has_agents_to_try(const Service& service, const Instance& failed) {
  if (!service.terms.everywhere || service.suspects.failing_version == failed.version) return false;
  std::size_t tried = 1;
  for (const auto& [agent, suspect] : service.suspects.agents) {
    tried += agent != failed.agent && suspect.version == failed.version && stops_launches(suspect);
  }
  const Suspect* const own = suspect_of(service, failed.agent);
  return tried < std::min<std::size_t>(kAgentsTriedMax, service.terms.instances) &&
         (own == nullptr || own->failures < kAgentsTriedMax);
}

// Drops the binding of the failed instance if no program has ever started under it, because the
// folder then holds no data. Returns true if it dropped the binding.
bool release_unused_binding(Service& service, const Instance& failed) {
  return std::erase_if(service.bindings, [&](const Binding& one) {
           return one.index == failed.index && !one.used;
         }) > 0;
}

bool has_abandoned_volume(Service& service, const Instance& failed) {
  const DataVolume* const volume = volume_of(service, failed.index);
  return volume != nullptr && volume->abandoned;
}

// Returns true if one of the service's instances can run only on the suspect's machine.
bool belongs_to(const Service& service, const Suspect& suspect) {
  const auto is_there = [&](const auto& one) { return one.hostname == suspect.hostname; };
  return service.terms.everywhere ||
         std::any_of(service.volumes.begin(), service.volumes.end(), is_there) ||
         std::any_of(service.bindings.begin(), service.bindings.end(), is_there);
}

}  // namespace

void note_start(Service& service, const Instance& instance) {
  Suspects& suspects = service.suspects;
  const auto own = suspects.agents.find(instance.agent);
  if (own != suspects.agents.end() && own->second.blame != Blame::Version) {
    suspects.agents.erase(own);
    // Revive offers, because this agent's offers were declined while the instance was starting.
    service.asked = false;
  }
  settle_blame(service, instance.version, Blame::Agent);
  if (suspects.failing_version == instance.version) suspects.failing_version = 0;
  if (service.terms.job) suspects.started_on = instance.agent;
  if (!suspects.failures.empty() &&
      suspects.failures.front().instance.version == instance.version) {
    drop_failures(suspects);
  }
}

void note_failed_launch(Service& service, const Instance& instance, std::string why, Time now) {
  if (service.has_slots() && !release_unused_binding(service, instance) &&
      !has_abandoned_volume(service, instance)) {
    note_failed_on_own_agent(service, instance, std::move(why), now);
    return;
  }
  Suspects& suspects = service.suspects;
  if (suspects.failing_version == instance.version) {
    add_suspect(service, instance, Blame::Version, "", now);
    return count_failure(service, instance, std::move(why), now);
  }
  // The canary and the stable version are launched alternately. If both fail, neither collects
  // enough failures, so only this backoff slows the launches down.
  if (!suspects.failures.empty() &&
      suspects.failures.front().instance.version != instance.version) {
    drop_failures(suspects);
    service.backoff.fail(service.terms, now);
  }
  if (suspects.started_on == instance.agent) suspects.started_on = {};
  const Blame blame = runs_elsewhere(service, instance) ? Blame::Agent : Blame::Open;
  const bool was_known = add_suspect(service, instance, blame, why, now);
  suspects.failures.push_back({instance, std::move(why)});
  suspects.exhausted = suspects.exhausted || was_known || agents_tried(suspects) >= kAgentsTriedMax;
}

bool note_failed_on_own_agent(Service& service, const Instance& instance, std::string why,
                              Time now) {
  const bool runs = runs_elsewhere(service, instance);
  if (!runs && !has_agents_to_try(service, instance)) {
    if (service.terms.everywhere) {
      service.suspects.failing_version = instance.version;
      settle_blame(service, instance.version, Blame::Version);
    }
    count_failure(service, instance, std::move(why), now);
    return false;
  }
  add_suspect(service, instance, runs ? Blame::Agent : Blame::Open, std::move(why), now);
  Suspect& suspect = service.suspects.agents[instance.agent];
  const std::int64_t factor = std::int64_t{1} << std::min(suspect.failures - 1, kDoublingsMax);
  suspect.retry = now + std::min(service.terms.backoff * factor, service.terms.backoff_max);
  return true;
}

void abandon_unused_volume(Service& service, const Instance& failed, bool has_choice) {
  DataVolume* const volume = volume_of(service, failed.index);
  if (volume == nullptr || volume->phase != DataVolume::Phase::Ready) return;
  volume->unused = true;
  if (!has_choice) return;
  PROBE("services: an unused volume is given up");
  volume->phase = DataVolume::Phase::Deleting;
  volume->requested_at = kTimeMax;
  volume->abandoned = true;
}

void note_failed_volume(Service& service, const DataVolume& volume, Time now) {
  const auto known = service.suspects.agents.find(volume.agent);
  const std::uint64_t last = known == service.suspects.agents.end() ? 0 : known->second.last_launch;
  const Instance failed{.task = task_name(service.name, last + 1),
                        .agent = volume.agent,
                        .hostname = volume.hostname};
  add_suspect(
      service, failed, Blame::Agent,
      "a volume could not be created" + (volume.refusal.empty() ? "" : ": " + volume.refusal), now);
  service.suspects.agents[volume.agent].retry = now + kVolumePause;
  service.asked = false;  // Revive offers, because the offers of the other agents were declined.
}

// An agent's backoff never lasts longer than the service's backoff, because a new version resets
// only the service's backoff.
Time backoff_end(const Service& service, AgentId agent) {
  if (!service.terms.everywhere) return service.backoff.until();
  const auto own = service.progress.backoffs.find(agent);
  if (own == service.progress.backoffs.end()) return Time{INT64_MIN};
  return std::min(service.backoff.until(), own->second.until());
}

Time retry_time(const Service& service, AgentId agent) {
  const Suspect* const suspect = suspect_of(service, agent);
  return std::max(backoff_end(service, agent),
                  suspect == nullptr ? Time{INT64_MIN} : suspect->retry);
}

// The agent becomes a suspect only if the instance had not been proven healthy. An agent on which
// the instance was healthy for a long time is no worse than any other.
void note_failed_program(Service& service, const Instance& instance, Time now) {
  back_off_agent(service, instance, now);
  if (!instance.proven && !service.has_slots())
    add_suspect(service, instance, Blame::Version, "", now);
}

Time update_suspects(Service& service, Time now) {
  Suspects& suspects = service.suspects;
  if (suspects.exhausted) assign_blame(service, now);
  if (!suspects.failures.empty() && are_outdated(service, suspects.failures.back().instance)) {
    drop_failures(suspects);
  }

  // An agent is remembered for a while after its suspicion has ended, so that it is avoided for
  // longer after a new failure.
  std::erase_if(suspects.agents,
                [&](const auto& one) { return now >= one.second.until + kSuspicionMax; });
  Time next = kTimeMax;
  for (auto& [agent, suspect] : suspects.agents) {
    suspect.avoided = now < suspect.until;
    if (suspect.avoided) next = std::min(next, suspect.until);
    if (now < suspect.retry) next = std::min(next, suspect.retry);
  }
  std::erase_if(service.progress.backoffs, [&](const auto& one) {
    return now > one.second.until() + service.terms.backoff_max * 2;
  });
  for (const auto& [agent, backoff] : service.progress.backoffs) {
    if (now < backoff.until()) next = std::min(next, backoff.until());
  }
  return next;
}

bool awaits_starts(const Service& service) {
  const Suspects& suspects = service.suspects;
  return suspects.exhausted && !runs_elsewhere(service, suspects.failures.back().instance);
}

const Suspect* suspect_of(const Service& service, AgentId agent) {
  const auto found = service.suspects.agents.find(agent);
  if (found == service.suspects.agents.end()) return nullptr;
  const Version* const version = launched_version(service);
  return version != nullptr && holds_for(found->second, version->number) ? &found->second : nullptr;
}

std::set<AgentId> failing_agents(const State& state) {
  std::set<AgentId> agents;
  for (const Service& service : state.services) {
    for (const auto& [agent, suspect] : service.suspects.agents) {
      if (stops_launches(suspect)) agents.insert(agent);
    }
  }
  return agents;
}

// Do not change the first words of the message, because `meseta doctor` of release 0.3.0 searches
// for them.
std::string suspicion_text(const Service& service) {
  const Suspect* latest = nullptr;
  std::size_t count = 0;
  for (const auto& [agent, suspect] : service.suspects.agents) {
    if (!stops_launches(suspect)) continue;
    if (latest == nullptr || suspect.last_launch > latest->last_launch) latest = &suspect;
    ++count;
  }
  if (latest == nullptr) return "";
  return std::string(belongs_to(service, *latest) ? "cannot start on " : "avoids ") +
         latest->hostname + (count == 1 ? "" : " and " + std::to_string(count - 1) + " more") +
         ": " + latest->why;
}

}  // namespace meseta::services
