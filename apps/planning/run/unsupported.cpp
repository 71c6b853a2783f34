#include "planning/run/unsupported.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <string_view>
#include <type_traits>
#include <utility>

#include "engine/resources/text_form.hpp"
#include "model/components/trace_jobs.hpp"
#include "model/components/unwrap.hpp"
#include "model/reader/cost_profile.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

namespace {

constexpr const char* kNoCards = "the linux backend has no GPU cards";

std::string item(const char* list, std::size_t index) {
  return std::string(list) + "[" + std::to_string(index) + "]";
}

std::string without_gpus(std::string_view text) {
  std::string kept;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(';'), text.size());
    const std::string_view one = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (one.substr(std::min(one.find_first_not_of(' '), one.size())).starts_with("gpus")) continue;
    if (!kept.empty()) kept += ';';
    kept += one;
  }
  return kept;
}

class Stripper {
 public:
  explicit Stripper(Scenario& scenario) : scenario_(scenario) {}

  std::vector<Unsupported> run() {
    leave_out(scenario_.network, {}, "network",
              "the linux backend uses the real network and clocks");
    drop_profile();
    leave_out(scenario_.costs, {}, "costs", "the linux backend cannot simulate costs");
    leave_out(scenario_.faults, {}, "faults", "the linux backend cannot inject faults");
    leave_out(scenario_.policy.masters, 1, "policy.masters",
              "the linux backend runs a single master");
    leave_out(scenario_.detail, Scenario::Detail::Full, "detail",
              "the linux backend runs real agents");
    strip_cards();
    constexpr const char* kNoRules = "the linux backend has no placement rules";
    leave_out(scenario_.rules, {}, "rules", kNoRules);
    for (std::size_t i = 0; i < scenario_.cluster.size(); ++i) {
      leave_out(scenario_.cluster[i].terms, {}, item("cluster", i), kNoRules);
    }
    std::size_t index = 0;
    const std::vector<std::string> subjects = goal_subjects(scenario_);
    std::erase_if(scenario_.goals, [&](const GoalSpec& goal) {
      const std::string part = item("goals", index++);
      const auto parsed = parse_goal(goal.expr, subjects);
      const bool never = goal.expr.starts_with("failover.") || goal.expr.starts_with("gpu_") ||
                         (parsed && (parsed->partial() || is_about_outages(*parsed)));
      if (never) found_.push_back({part, "the linux backend cannot measure this", {}});
      return never;
    });
    return std::move(found_);
  }

 private:
  // Removes the master's cost profile without reporting it as unsupported, because a real master
  // has these costs anyway.
  void drop_profile() {
    CostSpec& costs = scenario_.costs;
    costs.master.clear();
    if (costs.inbox_max == kLongestInbox) costs.inbox_max = CostSpec{}.inbox_max;
    if (costs.inbox_per_session_max == kLongestInbox)
      costs.inbox_per_session_max = CostSpec{}.inbox_per_session_max;
  }

  template <class T>
  bool leave_out(T& part, std::type_identity_t<T> otherwise, const std::string& name,
                 const char* why) {
    if (part == otherwise) return false;
    part = std::move(otherwise);
    found_.push_back({name, why, {}});
    return true;
  }

  void strip_cards() {
    for (std::size_t i = 0; i < scenario_.cluster.size(); ++i) {
      AgentClass& agents = scenario_.cluster[i];
      if (unwrap(parse_resources(agents.resources)).gpus().milli == 0) continue;
      leave_out(agents.resources, without_gpus(agents.resources), item("cluster", i) + ".resources",
                kNoCards);
      agents.gpu_model.clear();
    }
    for (std::size_t i = 0; i < scenario_.frameworks.size(); ++i) {
      FrameworkSpec& framework = scenario_.frameworks[i];
      const std::string name = item("frameworks", i);
      if (framework.service) strip_cards(framework.service->task, name + ".service.task.cards");
      if (framework.batch) strip_cards(framework.batch->task, name + ".batch.task.cards");
    }
    for (std::size_t i = 0; i < scenario_.traces.size(); ++i) {
      bool any = false;
      for (TraceJob& job : scenario_.traces[i].jobs) {
        any = any || job.cards > 0;
        job.cards = 0;
        job.card_milli = 0;
        job.models.clear();
      }
      if (any) found_.push_back({item("traces", i), kNoCards, {}});
    }
  }

  void strip_cards(TaskShape& task, const std::string& name) {
    if (!leave_out(task.cards, 0, name, kNoCards)) return;
    task.card_milli = 0;
    task.gpu_models.clear();
  }

  Scenario& scenario_;
  std::vector<Unsupported> found_;
};

// Returns how many tasks with the given CPUs and memory fit into the cluster. Both amounts are in
// thousandths.
std::uint64_t capacity_for(const Scenario& scenario, std::int64_t cpus, std::int64_t mem) {
  std::uint64_t capacity = 0;
  for (const AgentClass& agents : scenario.cluster) {
    const Resources each = unwrap(parse_resources(agents.resources));
    std::int64_t fit = std::numeric_limits<std::int32_t>::max();
    if (cpus > 0) fit = std::min(fit, each.cpus().milli / cpus);
    if (mem > 0) fit = std::min(fit, each.mem().milli / mem);
    capacity += agents.count * static_cast<std::uint64_t>(fit);
  }
  return capacity;
}

// Returns the largest number of tasks that one framework can run at the same time.
std::uint64_t tasks_at_once(const Scenario& scenario, const FrameworkSpec& framework) {
  const auto of = [&](std::uint32_t tasks, const TaskShape& shape) {
    const Resources each = unwrap(parse_resources(shape.resources));
    return std::min<std::uint64_t>(tasks,
                                   capacity_for(scenario, each.cpus().milli, each.mem().milli));
  };
  if (framework.service) return of(framework.service->instances, framework.service->task);
  if (framework.batch) return of(framework.batch->tasks, framework.batch->task);
  if (!framework.trace) return 0;
  std::uint64_t tasks = 0;
  std::int64_t cpus = std::numeric_limits<std::int64_t>::max();
  const TraceJobs from = trace_jobs(scenario, *framework.trace, Choices(scenario.seed));
  for (const std::uint32_t index : from.which) {
    const TraceJob& job = from.jobs[index];
    tasks += job.tasks;
    cpus = std::min(cpus, job.cpus_milli);
  }
  return std::min(tasks, capacity_for(scenario, cpus, 0));
}

void check_size(const Scenario& scenario, std::vector<Unsupported>& found) {
  std::uint64_t agents = 0;
  for (const AgentClass& one : scenario.cluster) agents += one.count;
  if (agents > kRealAgentsMax) {
    found.push_back({"cluster", "there are " + std::to_string(agents) + " agents",
                     "at most " + std::to_string(kRealAgentsMax) + " on one machine"});
  }
  std::uint64_t tasks = 0;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    tasks += framework.count * tasks_at_once(scenario, framework);
  }
  if (tasks > kRealTasksMax) {
    found.push_back({"frameworks", "up to " + std::to_string(tasks) + " tasks may run at once",
                     "at most " + std::to_string(kRealTasksMax) + " on one machine"});
  }
}

}  // namespace

std::vector<Unsupported> strip_for_one_computer(Scenario& scenario) {
  if (!scenario.frameworks.empty() && scenario.frameworks.back().runs_services()) {
    return {{"services", "the linux backend does not run services and jobs",
             "`meseta up` for a real cluster"}};
  }
  std::vector<Unsupported> found = Stripper(scenario).run();
  check_size(scenario, found);
  return found;
}

}  // namespace meseta::planning
