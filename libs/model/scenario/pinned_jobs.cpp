#include "model/scenario/pinned_jobs.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"

namespace meseta {

namespace {

struct RemainingCapacity {
  std::array<std::int64_t, 4> left{};  // The remaining cpus, mem, disk and gpus, in thousandths.
  std::int64_t cards = 0;
  const AgentClass* agent_class = nullptr;
};

Lookup<Text, RemainingCapacity> capacities_by_name(const std::vector<AgentClass>& cluster) {
  Lookup<Text, RemainingCapacity> rooms;
  for (const AgentClass& agents : cluster) {
    const Quantities has = parse_resources(agents.resources).value_or(Resources()).scalars();
    const RemainingCapacity capacity{
        .left = {has.get(KnownName::Cpus).milli, has.get(KnownName::Mem).milli,
                 has.get(KnownName::Disk).milli, has.get(KnownName::Gpus).milli},
        .cards = has.get(KnownName::Gpus).milli / 1000,
        .agent_class = &agents};
    for (std::uint32_t i = 0; i < agents.count; ++i)
      rooms.insert(Text(agent_name(agents, i)), capacity);
  }
  return rooms;
}

// Subtracts the job's resources from `capacity` and returns null. If the job cannot start on this
// agent, returns the reason instead.
const char* pin_job(const TraceJob& job, RemainingCapacity& capacity) {
  if (job.submit > Duration{}) return "they are submitted after the start";
  if (job.cards > 0 && !job.models.empty() &&
      !std::binary_search(job.models.begin(), job.models.end(), capacity.agent_class->gpu_model)) {
    return "the agent has a different GPU model";
  }
  const std::array<std::int64_t, 4> needs{job.cpus_milli, job.mem_mib * 1000, job.disk_mib * 1000,
                                          std::int64_t{job.cards} * job.card_milli};
  bool fits = job.cards <= capacity.cards;
  for (std::size_t i = 0; i < needs.size(); ++i)
    fits = fits && needs[i] * job.tasks <= capacity.left[i];
  if (!fits) return "the agent lacks free capacity";
  for (std::size_t i = 0; i < needs.size(); ++i) capacity.left[i] -= needs[i] * job.tasks;
  return nullptr;
}

// Returns whether any framework submits each job, indexed by trace and then by job.
std::vector<std::vector<bool>> jobs_in_use(const Scenario& scenario) {
  std::vector<std::vector<bool>> used;
  for (const TraceSpec& trace : scenario.traces) used.emplace_back(trace.jobs.size());
  for (const FrameworkSpec& framework : scenario.frameworks) {
    if (!framework.trace) continue;
    for (const std::uint32_t job : framework.trace->jobs) used[framework.trace->trace][job] = true;
  }
  return used;
}

bool names_agents(const TraceSpec& trace) {
  return std::any_of(trace.jobs.begin(), trace.jobs.end(),
                     [](const TraceJob& job) { return !job.agent.empty(); });
}

}  // namespace

PinnedJobs pinned_jobs(const Scenario& scenario) {
  if (std::none_of(scenario.traces.begin(), scenario.traces.end(), names_agents)) return {};
  Lookup<Text, RemainingCapacity> rooms = capacities_by_name(scenario.cluster);
  const std::vector<std::vector<bool>> used = jobs_in_use(scenario);
  PinnedJobs pinned;
  for (std::size_t of = 0; of < scenario.traces.size(); ++of) {
    const TraceSpec& trace = scenario.traces[of];
    // For each reason for refusal, the number of affected tasks and one example.
    std::map<std::string, std::pair<std::uint64_t, std::string>> refused;
    for (std::size_t i = 0; i < trace.jobs.size(); ++i) {
      const TraceJob& job = trace.jobs[i];
      if (job.agent.empty() || !used[of][i]) continue;
      RemainingCapacity* const capacity = rooms.find(Text(job.agent));
      const char* const why =
          capacity == nullptr ? "the cluster has no such agent" : pin_job(job, *capacity);
      pinned.any = pinned.any || why == nullptr;
      if (why == nullptr) continue;
      pinned.refused.emplace(job.name, job.agent);
      auto& [tasks, example] = refused[why];
      if (tasks == 0) example = quote_input(job.name) + " on " + quote_input(job.agent);
      tasks += job.tasks;
    }
    for (const auto& [why, cases] : refused) {
      pinned.warnings.push_back(
          "trace " + quote_input(trace.name) +
          ": in a run, tasks wait instead of starting on their agent, because " + why + ": " +
          std::to_string(cases.first) + ", such as " + cases.second);
    }
  }
  return pinned;
}

}  // namespace meseta
