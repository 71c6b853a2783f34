#include "planning/report/recording.hpp"

#include <algorithm>

namespace meseta::planning {

namespace {

// Returns how many frameworks or roles get their own time series (a track). The total number of
// points is limited, so more points per series allow fewer series.
std::size_t tracks_for(std::size_t points) {
  constexpr std::size_t kPointsOfAllTracks = 400'000;
  constexpr std::size_t kTracksMax = 200;
  return std::clamp(kPointsOfAllTracks / points, Shares::kLinesMax, kTracksMax);
}

}  // namespace

Recording::Recording(const Scenario& scenario, std::size_t points_max)
    : layout_(planning::layout_of(scenario)),
      timeline_(points_max, scenario.duration),
      frameworks_(timeline_, layout_.total, tracks_for(points_max)),
      roles_(timeline_, layout_.total, tracks_for(points_max)),
      waiting_(layout_.frameworks.size()),
      heat_map_(layout_),
      gantt_(layout_.agents.size()) {
  for (std::size_t gauge = 0; gauge < kGauges; ++gauge) {
    timeline_.add(gauge == Waiting ? Timeline::Peaks::Yes : Timeline::Peaks::No);
  }
  const bool few = layout_.frameworks.size() <= Shares::kLinesMax;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    for (std::uint32_t i = 0; i < spec.count; ++i) {
      frameworks_.add_member(few ? framework_name(spec, i) : spec.name);
      role_of_.push_back(role_named(spec.role));
    }
  }
}

std::uint32_t Recording::role_named(std::string_view name) {
  const auto known = role_names_.find(name);
  if (known != role_names_.end()) return known->second;
  return role_names_.emplace(name, roles_.add_member(std::string(name))).first->second;
}

void Recording::set_waiting(std::uint32_t framework, std::uint64_t tasks, Duration now) {
  if (tasks == waiting_[framework]) return;
  const double more = static_cast<double>(tasks) - static_cast<double>(waiting_[framework]);
  waiting_[framework] = tasks;
  timeline_.change(Waiting, now, more);
  frameworks_.wait(framework, more, now);
  roles_.wait(role_of_[framework], more, now);
}

void Recording::add_wait(Wait kind, std::uint32_t framework, Duration length, Duration now) {
  waits_.at(kind).add(
      frameworks_.track_of(framework),
      {.since = std::max(now - length, Duration{}), .length = length, .framework = framework});
}

void Recording::record_use(const TaskRecord& task, int sign, Duration now) {
  frameworks_.hold(task.framework, task.amounts, sign, now);
  roles_.hold(task.role.empty() ? role_of_[task.framework] : role_named(task.role.view()),
              task.amounts, sign, now);
}

void Recording::closed(const TaskRecord& task) {
  if (task.agent != TaskRecord::kNoAgent) record_use(task, -1, task.ended);
  if (!task.started) return;
  const Duration started = *task.started;
  const auto count = [&](Timeline::Gauge gauge, std::int64_t amount) {
    timeline_.change(gauge, started, static_cast<double>(amount));
    timeline_.change(gauge, task.ended, -static_cast<double>(amount));
  };
  for (std::size_t name = 0; name < Usage::kNames; ++name) count(name, task.amounts[name]);
  count(Running, 1);
  heat_map_.add(task);
  gantt_.add(task);
}

void Recording::job_closed(const TaskRecord& job) {
  const Duration started = job.started.value_or(job.ended);
  add_wait(OfJobs, job.framework, started - job.submitted, started);
  timeline_.change(JobsWaiting, job.submitted, 1);
  timeline_.change(JobsWaiting, started, -1);
  timeline_.change(JobsRunning, started, 1);
  timeline_.change(JobsRunning, job.ended, -1);
}

void Recording::close(Duration end) {
  end_ = std::min(end, layout_.duration.value_or(end));
  timeline_.close(end_);
  heat_map_.close(end_);
}

}  // namespace meseta::planning
