#include "planning/run/tally.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/base/int128.hpp"
#include "model/results/summary_json.hpp"
#include "planning/report/run_recorder.hpp"
#include "planning/run/victim_watch.hpp"

namespace meseta::planning {

namespace {

WaitReport report_of(const Census::Wait& wait, const std::string& reason, const Summary& summary,
                     std::span<const std::string> class_names) {
  WaitReport report{.framework = summary.frameworks_detail[wait.framework].name,
                    .task = wait.task.str(),
                    .waited = wait.waited,
                    .pending = !wait.launched,
                    .reason = reason};
  for (const ClassObstacle& cause : wait.obstacles) {
    const std::string& name = class_names[cause.agent_class];
    if (report.classes.empty() || report.classes.back().agent_class != name) {
      report.classes.push_back({.agent_class = name});
    }
    report.classes.back().counts.push_back({std::string(to_string(cause.why)), cause.agents});
  }
  return report;
}

}  // namespace

TaskCounts task_counts(const Census::Counts& counts) {
  return {.submitted = counts.submitted,
          .running = counts.running,
          .running_max = counts.running_max,
          .finished = counts.finished,
          .failed = counts.failed,
          .killed = counts.killed,
          .lost = counts.lost,
          .error = counts.error,
          .pending = counts.pending,
          .withdrawn = counts.withdrawn,
          .active = counts.running};
}

std::string main_reason(const ClassObstacles& reasons) {
  std::array<std::uint64_t, kObstacles> agents{};
  std::uint64_t all = 0;
  for (const ClassObstacle& cause : reasons) {
    agents[static_cast<std::size_t>(cause.why)] += cause.agents;
    all += cause.agents;
  }
  const auto of = [&](Obstacle why) { return agents[static_cast<std::size_t>(why)]; };
  if (all == 0) return "no-agents";
  if (of(Obstacle::TooLarge) + of(Obstacle::WrongModel) == all) {
    return std::string(
        to_string(of(Obstacle::TooLarge) > 0 ? Obstacle::TooLarge : Obstacle::WrongModel));
  }
  if (of(Obstacle::TooLarge) + of(Obstacle::WrongModel) + of(Obstacle::RuledOut) == all) {
    return std::string(to_string(Obstacle::RuledOut));
  }
  // Ignore the agents that can never run the task. They do not explain why the task had to wait for
  // the suitable agents.
  agents[static_cast<std::size_t>(Obstacle::TooLarge)] = 0;
  agents[static_cast<std::size_t>(Obstacle::WrongModel)] = 0;
  agents[static_cast<std::size_t>(Obstacle::RuledOut)] = 0;
  const auto most = std::max_element(agents.begin(), agents.end());
  return std::string(to_string(static_cast<Obstacle>(most - agents.begin())));
}

void Tally::withhold(std::uint32_t framework, std::uint32_t demand, std::optional<Obstacle> why) {
  if (why) {
    withheld_[{framework, demand}] = *why;
  } else {
    withheld_.erase({framework, demand});
  }
}

// Returns the reason for a wait. If the allocator withholds resources, that is the reason, unless
// no agent can ever run the task.
std::string Tally::reason(const Wait& wait) const {
  if (wait.main) return std::string(to_string(*wait.main));
  if (victims_ != nullptr && victims_->explains(wait)) return "victims";
  std::string seen = main_reason(wait.obstacles);
  const auto withheld = withheld_.find({wait.framework, wait.demand});
  const bool hopeless = seen == to_string(Obstacle::TooLarge) ||
                        seen == to_string(Obstacle::WrongModel) ||
                        seen == to_string(Obstacle::RuledOut);
  if (hopeless || withheld == withheld_.end()) return seen;
  return std::string(to_string(withheld->second));
}

void Tally::on_launch(std::uint32_t framework, Duration waited) {
  times_.waiting.add(waited);
  times_of_[framework].waiting.add(waited);
  if (recorder_ != nullptr) recorder_->waited(Recording::UntilLaunch, framework, waited);
  if (parts_ != nullptr) parts_->waited(framework, clock_() - waited, clock_());
}

// recorder_ is not notified here, because launches are reported one task at a time whenever there
// is a recorder.
void Tally::on_launches(std::uint32_t framework, Duration waited, std::uint32_t tasks) {
  times_.waiting.add(waited, tasks);
  times_of_[framework].waiting.add(waited, tasks);
  for (std::uint32_t i = 0; parts_ != nullptr && i < tasks; ++i) {
    parts_->waited(framework, clock_() - waited, clock_());
  }
}

void Tally::on_starts(std::uint32_t framework, Duration latency, std::uint32_t tasks) {
  times_.launch.add(latency, tasks);
  times_of_[framework].launch.add(latency, tasks);
  for (std::uint32_t i = 0; parts_ != nullptr && i < tasks; ++i) {
    parts_->launched(framework, clock_() - latency, clock_());
  }
}

void Tally::merge_waits(Time end) {
  for (const auto& [framework, book] : wait_books()) {
    for (const auto& [earlier, later, copies] : book.pairs(end)) {
      for (std::uint32_t i = 0; i < copies; ++i) {
        times_.waiting.join(earlier, later);
        times_of_[framework].waiting.join(earlier, later);
      }
    }
  }
}

void Tally::on_withdraw(std::uint32_t framework, Duration waited) {
  on_launch(framework, waited);
  on_start(framework, waited);
}

void Tally::on_start(std::uint32_t framework, Duration latency) {
  times_.launch.add(latency);
  times_of_[framework].launch.add(latency);
  if (recorder_ != nullptr) recorder_->waited(Recording::UntilRunning, framework, latency);
  if (parts_ != nullptr) parts_->launched(framework, clock_() - latency, clock_());
}

void Tally::on_never_start(std::uint32_t framework, Duration latency) {
  on_start(framework, latency);
}

void Tally::on_wish(std::uint32_t framework, const Text& task, Wish wish) {
  if (recorder_ != nullptr) recorder_->wished(framework, task, wish);
}

void Tally::on_refusal(std::uint32_t framework, const TaskInfo& task, TaskState state) {
  if (recorder_ != nullptr) recorder_->refused(framework, task, state);
}

void Tally::on_wait(const Wait& wait) {
  if (recorder_ != nullptr && !wait.launched) recorder_->left_unplaced(wait);
  const std::string why = reason(wait);
  const auto name_of = [&wait](std::uint32_t nth) {
    if (wait.tasks == 1) return wait.task;
    // Insert the task's number before the suffix `~N` of a repeated attempt, which must stay last.
    std::string name = wait.task.str();
    const std::size_t mark = name.find_last_not_of("0123456789");
    const bool again = mark != std::string::npos && mark + 1 < name.size() && name[mark] == '~';
    return Text(name.insert(again ? mark : name.size(), '.' + std::to_string(nth)));
  };
  Group& group = groups_[why];
  if (group.tasks == 0 || wait.waited > group.max) {
    group.max = wait.waited;
    group.example = name_of(0);
  }
  group.tasks += wait.tasks;
  if (!wait.launched) group.unplaced += wait.tasks;
  group.sum += Int128{wait.waited.ns} * wait.tasks;
  for (std::uint32_t i = 0; i < wait.tasks; ++i) {
    if (!waits_.takes_next()) {
      waits_.skip();
      continue;
    }
    // The JSON lists at most kPendingReasonsMax waits. Store no details if that many earlier waits
    // stay in the sample as long as this wait does, because the JSON can then never list it.
    if (lists_few_ && wait.launched &&
        ++placed_waits_[waits_.halvings_of_next()] > kPendingReasonsMax) {
      waits_.add(nullptr);
      continue;
    }
    ReportedWait reported{wait, why};
    reported.wait.task = name_of(i);
    waits_.add(std::make_shared<const ReportedWait>(std::move(reported)));
  }
}

std::size_t Tally::other_classes(std::size_t known) const {
  std::size_t all = known;
  for (const auto& [position, reported] : waits_.kept()) {
    if (!reported) continue;
    for (const ClassObstacle& one : reported->wait.obstacles)
      all = std::max(all, one.agent_class + std::size_t{1});
  }
  return all - known;
}

void Tally::fill(Summary& summary, std::span<const std::string> class_names) {
  summary.tasks = task_counts(total());
  summary.launch_latency = times_.launch.spread();
  summary.waiting = times_.waiting.spread();
  for (std::size_t i = 0; i < times_of_.size(); ++i) {
    FrameworkSummary& framework = summary.frameworks_detail[i];
    framework.tasks = task_counts(of(static_cast<std::uint32_t>(i)));
    framework.launch_latency = times_of_[i].launch.spread();
    framework.waiting = times_of_[i].waiting.spread();
  }
  for (const Removal& removal : removals()) {
    const bool late = removal.reason.view() == kRefusedLate;
    summary.frameworks_detail[removal.framework].removed = late ? kTimedOut : removal.reason.str();
  }
  fill_waits(summary, class_names);
}

void Tally::fill_waits(Summary& summary, std::span<const std::string> class_names) const {
  summary.waited = waits_.seen();
  summary.waited_for.clear();
  summary.waited_for.reserve(groups_.size());
  for (const auto& [reason, group] : groups_) {
    summary.waited_for.push_back(
        {.reason = reason,
         .tasks = group.tasks,
         .unplaced = group.unplaced,
         .mean = Duration{static_cast<std::int64_t>(group.sum / static_cast<Int128>(group.tasks))},
         .max = group.max,
         .example = group.example.str()});
  }
  std::stable_sort(summary.waited_for.begin(), summary.waited_for.end(),
                   [](const WaitGroup& a, const WaitGroup& b) { return a.tasks > b.tasks; });
  summary.waits.clear();
  for (const bool placed : {false, true}) {
    for (const auto& [position, reported] : waits_.kept()) {
      if (!reported || reported->wait.launched != placed) continue;
      summary.waits.push_back(report_of(reported->wait, reported->reason, summary, class_names));
    }
  }
}

}  // namespace meseta::planning
