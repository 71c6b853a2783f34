#include "services/reconcile/recovery.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <set>

#include "services/agent_filter.hpp"
#include "services/data/bindings.hpp"
#include "services/data/data_copies.hpp"
#include "services/data/data_offers.hpp"
#include "services/job_runs.hpp"
#include "services/network/ip_range.hpp"
#include "services/status.hpp"

namespace meseta::services {

namespace {

constexpr const char* kNotRepeatedText = "it may have run after the backup, and is not repeated";

// Returns the first task and the number of other tasks, such as `web.3 and 2 more`.
std::string summarize_tasks(const std::vector<Text>& tasks) {
  return tasks.front().str() +
         (tasks.size() == 1 ? "" : " and " + std::to_string(tasks.size() - 1) + " more");
}

std::vector<Text> unknown_instances_of(const State& state, const Service& service) {
  std::vector<Text> all;
  for (const auto& [task, stray] : state.strays) {
    if (service_of(task) == service.name && instance_of(task) == task) all.push_back(task);
  }
  return all;
}

// Returns true if the job may have run since the backup. A job that is waiting for another job
// cannot have run before that other job.
bool may_have_run(const State& state, const Service& job) {
  if (job.removed) return false;
  if (job.stage == Service::Stage::Waiting) {
    const Service* const awaited = state.awaited_by(job);
    return awaited == nullptr || !awaited->terms.job;
  }
  const auto runs = [](const Instance& one) { return one.confirmed && !one.ended; };
  return job.stage == Service::Stage::Rolling &&
         (launchable_runs(job) > 0 ||
          !std::all_of(job.instances.begin(), job.instances.end(), runs));
}

// Records the volume with this mark as the volume of the adopted instance. Returns false if the
// mark does not belong to a service's volume.
bool adopt_volume(Service& service, const std::string& mark, Instance& instance) {
  const std::string id = mark.substr(0, mark.find('/'));
  const std::size_t dot = id.rfind('.');
  if (dot == std::string::npos) return false;
  const auto read = std::from_chars(id.data() + dot + 1, id.data() + id.size(), instance.index);
  if (read.ec != std::errc() || instance.index >= kInstancesMax) return false;
  DataVolume* volume = volume_of(service, instance.index);
  // If the data have been moved since the backup, the stored volume becomes an old copy.
  if (volume != nullptr && volume->mark != mark && id.find(kCopyMark) != std::string::npos)
    replace_volume(service, instance.index, mark);
  if (volume == nullptr) {
    const auto place =
        std::partition_point(service.volumes.begin(), service.volumes.end(),
                             [&](const DataVolume& one) { return one.index < instance.index; });
    volume = &*service.volumes.emplace(place);
  }
  *volume = {.index = instance.index,
             .id = id,
             .mark = mark,
             .phase = DataVolume::Phase::Ready,
             .role = service.target.task.role,
             .megabytes = service.target.task.data.megabytes,
             .agent = instance.agent,
             .hostname = instance.hostname,
             .address = instance.address,
             .place = instance.place,
             .ports = instance.ports,
             .confirmed = true};
  return true;
}

// Turns a running task that the backup does not know into an instance of the service. A version
// number above the backup's numbers belongs to a version that the backup lacks.
void adopt(State& state, Service& service, const ChangeFacts::RunningTask& running) {
  const Text name(running.name);
  const Stray stray = state.strays.at(name);
  const AgentInfo& agent = *running.agent;
  const Version* const version = service.version(running.version);
  const bool healthy = stray.runs && (!running.checked || stray.passes_check);
  Instance instance{.task = name,
                    .version = running.version,
                    .agent = stray.agent,
                    .hostname = agent.hostname.str(),
                    .address = (agent.ip.empty() ? agent.hostname : agent.ip).str(),
                    .place = property_of(agent, service.target.task.spread).value_or(""),
                    .ports = running.ports,
                    .docker = running.docker,
                    .checked = running.checked,
                    .phase = stray.runs ? Instance::Phase::Running : Instance::Phase::Launched,
                    .healthy = healthy,
                    .proven = healthy,
                    .confirmed = true,
                    .index = service.has_slots() ? kInstancesMax - 1 : 0};
  if (running.private_address != 0) {
    instance.private_address = running.private_address;
    instance.address = ip_text(running.private_address);
  }
  const std::vector<Port>* const ports = version == nullptr ? nullptr
                                         : version->task.private_network
                                             ? &version->task.private_ports
                                             : &version->task.ports;
  if (ports != nullptr && ports->size() == instance.ports.size()) {
    for (std::size_t i = 0; i < instance.ports.size(); ++i)
      instance.ports[i].inner = (*ports)[i].inner;
    // The contents of the instance's templates are unknown, so they are filled again. adopt_peers()
    // handles instances with `uses`.
    instance.templates_digest = version->task.uses.empty() ? 1 : 0;
  } else if (version != nullptr) {
    return;
  }
  if (service.has_data() && !adopt_volume(service, running.volume_mark, instance)) return;
  std::erase_if(state.strays, [&](const auto& one) {
    if (instance_of(one.first) != name) return false;
    instance.members.push_back(one.first);
    return true;
  });
  if (instance.members.size() == 1) instance.members.clear();
  service.versions = std::max(service.versions, running.version);
  service.instances.push_back(std::move(instance));
}

// Returns the instance of `used` whose address is in the environment variables of `running`, or
// nothing.
std::optional<Peer> named_peer(const Service& used, const ChangeFacts::RunningTask& running) {
  const auto says = [&](const char* suffix, const std::string& value) {
    const auto found = running.variables.find(as_variable(used.name) + suffix);
    return found != running.variables.end() && found->second == value;
  };
  for (const Instance& one : used.instances) {
    if (!one.ended && says("_HOST", one.address) &&
        (one.ports.empty() || says("_PORT", std::to_string(one.ports.front().host)))) {
      return Peer{used.name, {.address = one.address, .ports = one.ports}};
    }
  }
  return std::nullopt;
}

// Records which instances of other services an adopted instance uses. It needs no restart if these
// instances are still at the addresses that it was given.
void adopt_peers(State& state, const ChangeFacts::RunningTask& running) {
  const Text name(running.name);
  Service& service = *state.find(service_of(name));
  Instance* const instance = service.find(name);
  const Version* const version = service.version(running.version);
  if (instance == nullptr || version == nullptr) return;
  for (const std::string& needed : version->task.uses) {
    const Service* const used = state.find(needed);
    const auto peer = used == nullptr ? std::nullopt : named_peer(*used, running);
    if (!peer) return;
    instance->peers.push_back(*peer);
  }
  instance->templates_digest = 1;
}

// Returns true if the instance may be running. This includes an instance whose agent is
// unreachable.
bool may_run(const Instance& one) { return !one.ended && !one.replaced && !one.is_stopping(); }

// Rebuilds the bindings from the running instances. A stored binding to a machine without an
// instance is dropped, because its folder is older than a folder that is in use.
void bind_running(Service& service) {
  std::erase_if(service.instances, [](const Instance& one) { return one.ended; });
  std::set<std::string> hosts;
  for (const Instance& one : service.instances) hosts.insert(one.hostname);
  std::erase_if(service.bindings,
                [&](const Binding& one) { return !hosts.contains(one.hostname); });
  reconcile_bindings(service);
}

std::string adopt_running_state(Service& service) {
  if (service.has_bindings() && std::ranges::any_of(service.instances, may_run))
    bind_running(service);
  const bool is_numbered = service.has_data() || service.has_bindings();
  // The number of instances that may be running, for each version.
  std::map<std::uint32_t, std::uint32_t> counts;
  std::uint32_t count = 0;
  for (const Instance& one : service.instances) {
    if (!may_run(one)) continue;
    ++counts[one.version];
    count = is_numbered ? std::max(count, one.index + 1) : count + 1;
  }
  const auto is_known = [&](const auto& one) { return service.version(one.first) != nullptr; };
  // During an update or a canary there are more instances than desired, so the count must not
  // become the desired number.
  if (counts.size() > 1 && std::ranges::all_of(counts, is_known)) return "continues its update";
  service.removed = service.removed && count == 0;
  if (!service.terms.everywhere) {
    service.scaled = count != 1 && (service.scaled || service.terms.instances == 1);
    service.terms.instances = count;
  }
  service.instances_before.reset();
  const bool as_stored = counts.size() == 1 && counts.contains(service.target.number);
  if (as_stored || counts.empty()) {
    return "runs " + std::to_string(count) + (count == 1 ? " instance" : " instances");
  }
  const std::uint32_t latest = counts.empty() ? 0 : counts.rbegin()->first;
  if (const Version* const known = service.version(latest); known && counts.size() == 1) {
    service.aim_at(*known);
    service.promoted = latest;
    return "returns to version " + std::to_string(latest) + ", which is running";
  }
  // Clear the stable version, so that it is not launched as a replacement. It may not understand
  // the data that a later version has written.
  if (service.stable) service.previous = *std::exchange(service.stable, std::nullopt);
  service.adopted = true;
  service.stage = Service::Stage::Done;
  return "keeps its running instances, and launches nothing until `meseta up`";
}

std::string resume_job(const State& state, Service& job, Time wall) {
  const bool was_due = next_run(job) <= wall;
  miss_runs(job, wall, "it was due between the backup and the restore");
  if (!may_have_run(state, job))
    return was_due ? "skips the runs that were due since the backup" : "continues";
  abandon_run(job, kNotRepeatedText, wall);
  return "does not repeat the run from the backup; use `meseta restart " + job.name +
         "` to repeat it";
}

}  // namespace

std::string difference_of(const State& state, const Service& service, Time wall) {
  std::vector<Text> ended;
  std::vector<Text> silent;
  for (const Instance& one : service.instances) {
    if (one.is_lost()) continue;
    if (one.ended) ended.push_back(one.task);
    if (!one.ended && !one.confirmed) silent.push_back(one.task);
  }
  std::string text;
  const auto add = [&](const std::string& part) { text += (text.empty() ? "" : "; ") + part; };
  if (!ended.empty()) add("stored, but ended: " + summarize_tasks(ended));
  if (!silent.empty()) add("stored, but not confirmed: " + summarize_tasks(silent));
  if (const auto unknown = unknown_instances_of(state, service); !unknown.empty())
    add("running, but not stored: " + summarize_tasks(unknown));
  if (service.terms.job && next_run(service) <= wall) add("a scheduled run time has passed");
  if (!text.empty()) return text;
  const bool rests = service.terms.job ? !may_have_run(state, service) : is_settled(state, service);
  const auto is_ready = [](const DataVolume& one) { return one.phase == DataVolume::Phase::Ready; };
  if (rests && std::all_of(service.volumes.begin(), service.volumes.end(), is_ready)) return "";
  return service.terms.job ? "it was about to run" : "it was not in a steady state";
}

std::string resume(State& state, Change::Kind kind, const ChangeFacts& facts) {
  std::vector<const ChangeFacts::RunningTask*> adopted;
  for (const ChangeFacts::RunningTask& running : facts.running) {
    const Text name(running.name);
    Service* const service = state.find(service_of(name));
    if (service != nullptr && !service->terms.job && running.version != 0 && running.agent &&
        instance_of(name) == name && state.strays.contains(name)) {
      adopt(state, *service, running);
      adopted.push_back(&running);
    }
  }
  for (const ChangeFacts::RunningTask* const running : adopted) adopt_peers(state, *running);
  std::string lines;
  for (Service& service : state.services) {
    service.waits.clear();
    std::string line = "returns to the stored state";
    if (service.terms.job) {
      line = resume_job(state, service, facts.at);
    } else if (kind == Change::Kind::ResumeRunning) {
      line = adopt_running_state(service);
    }
    lines += service.name + ": " + line + "\n";
  }
  state.held = false;
  state.edited = true;
  return lines;
}

}  // namespace meseta::services
