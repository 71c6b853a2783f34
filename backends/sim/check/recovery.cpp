#include "backends/sim/check/recovery.hpp"

#include <algorithm>
#include <utility>

namespace meseta {

namespace {

// A recovered run is watched for this long, so that a policy's timer of ten minutes can expire.
constexpr Duration kHoldTime = minutes(11);
// During hold(), a goal may be unmet for this long without counting as missed, because a fault can
// still end a task shortly after the fault has healed.
constexpr Duration kLapseMin = minutes(1);

// Returns true if the goal is about the current number of running, active or pending tasks. Faults
// affect these figures only until the cluster has recovered.
bool counts_present_tasks(const Goal& goal) {
  return goal.path == "tasks.running" || goal.path == "tasks.active" ||
         goal.path == "tasks.pending";
}

TaskCounts present_tasks(std::uint64_t on_agents, const Census::Counts& counts) {
  return {.running = on_agents, .pending = counts.pending, .active = counts.running};
}

}  // namespace

std::string why_not_judged(const Goal& goal) {
  if (goal.partial()) return "it covers only part of the run";
  if (counts_present_tasks(goal) || goal.path == "violations") return "";
  return "faults can permanently change the value that it measures";
}

Result<std::vector<Goal>> parse_goals(const Scenario& scenario) {
  std::vector<Goal> goals;
  if (scenario.goals.empty()) return goals;
  const std::vector<std::string> subjects = goal_subjects(scenario);
  for (const GoalSpec& spec : scenario.goals) {
    auto goal = parse_goal(spec.expr, subjects);
    if (!goal) return refuse("goal '" + spec.expr + "': " + goal.error().message);
    goals.push_back(*std::move(goal));
  }
  return goals;
}

Recovery::Recovery(World& world, const Census& census, const Views& views, std::vector<Goal> goals)
    : world_(world), census_(census), views_(views), goals_(std::move(goals)) {}

void Recovery::wait(Time deadline) {
  for (;;) {
    const bool agrees = views_.disagreement(world_).empty();
    has_agreed_ = has_agreed_ || agrees;
    const bool in_time = world_.now() < deadline;
    const bool waits = agrees ? in_time && waits_for_goal() : in_time || any_framework_ended();
    if (!waits || world_.over()) return;
    world_.run_until(world_.now() + kRecoveryCheckInterval);
  }
}

void Recovery::hold(Time deadline) {
  if (!views_.disagreement(world_).empty() || waits_for_goal()) return;
  const Time end = std::min(world_.now() + kHoldTime, deadline);
  std::vector<Watch> watches;
  watches.reserve(goals_.size());
  for (const Goal& goal : goals_) watches.push_back({world_.now(), ended_tasks(goal)});
  while (world_.now() < end && !world_.over()) {
    world_.run_until(world_.now() + kRecoveryCheckInterval);
    record_lapses(watches);
  }
  wait(deadline);
}

// Returns the number of tasks that the goal counts and that have finished or failed.
std::uint64_t Recovery::ended_tasks(const Goal& goal) const {
  std::uint64_t ends = 0;
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Scheduler); ++i) {
    if (!goal.framework.empty() && world_.cast().framework(i)->name.view() != goal.framework)
      continue;
    ends += census_.of(i).finished + census_.of(i).failed;
  }
  return ends;
}

void Recovery::record_lapses(std::vector<Watch>& watches) {
  const std::vector<JudgedGoal> judged = goals();
  const Time now = world_.now();
  for (std::size_t i = 0; i < judged.size(); ++i) {
    if (judged[i].status != JudgedGoal::Status::Missed || !counts_present_tasks(goals_[i])) {
      watches[i] = {now, ended_tasks(goals_[i])};
    } else if (now - watches[i].met_at > kLapseMin &&
               ended_tasks(goals_[i]) == watches[i].ended_tasks) {
      const std::string time = std::to_string((now - world_.start()) / seconds(1));
      lapses_.try_emplace(judged[i].expr,
                          judged[i].value + " at " + time + " s, after the goal had been met");
    }
  }
}

std::vector<Recovery::JudgedGoal> Recovery::goals() const {
  std::vector<JudgedGoal> judged;
  if (goals_.empty()) return judged;
  const Summary present = present_figures();
  judged.reserve(goals_.size());
  for (const Goal& goal : goals_) judged.push_back(judge(goal, present));
  return judged;
}

Recovery::JudgedGoal Recovery::judge(const Goal& goal, const Summary& present) const {
  using enum JudgedGoal::Status;
  if (std::string why = why_not_judged(goal); !why.empty()) {
    return {.expr = goal.expr, .status = NotJudged, .why_not = std::move(why)};
  }
  if (const auto lapse = lapses_.find(goal.expr); lapse != lapses_.end()) {
    return {.expr = goal.expr, .status = Missed, .value = lapse->second};
  }
  const GoalResult result = evaluate(goal, present);
  JudgedGoal judged{
      .expr = goal.expr, .status = result.met ? Met : Missed, .value = to_text(result.value)};
  // A removed framework cannot launch tasks again, however correct it is.
  const bool removed = std::ranges::any_of(census_.removals(), [&](const Census::Removal& one) {
    return goal.framework.empty() ||
           world_.cast().framework(one.framework)->name.view() == goal.framework;
  });
  if (!result.met && removed && counts_present_tasks(goal) && world_.faults().begun() > 0) {
    judged.status = Excused;
    judged.why_not = kExcusedByRemoval;
  }
  return judged;
}

Summary Recovery::present_figures() const {
  const Usage& usage = world_.usage();
  Summary summary;
  summary.tasks = present_tasks(usage.running(), census_.total());
  summary.violations = world_.violations();
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Scheduler); ++i) {
    summary.frameworks_detail.push_back(
        {.name = world_.cast().framework(i)->name.str(),
         .tasks = present_tasks(usage.running(world_.framework_id(i)), census_.of(i))});
  }
  return summary;
}

// Returns true if a goal about the current tasks is missed. Goals about violations are ignored,
// because waiting cannot undo a violation.
bool Recovery::waits_for_goal() const {
  if (std::ranges::none_of(goals_, counts_present_tasks)) return false;
  const Summary present = present_figures();
  return std::ranges::any_of(goals_, [&](const Goal& goal) {
    return counts_present_tasks(goal) && judge(goal, present).status == JudgedGoal::Status::Missed;
  });
}

bool Recovery::any_framework_ended() const {
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Scheduler); ++i) {
    const Driver* const driver = world_.scheduler(i);
    if (driver != nullptr && driver->ended()) return true;
  }
  return false;
}

}  // namespace meseta
