#include "planning/report/course_json.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "model/results/measure.hpp"
#include "planning/report/page_column.hpp"
#include "planning/report/page_json.hpp"

namespace meseta::planning {

namespace {

constexpr double kFractionScale = 100'000;
constexpr double kCountScale = 100;
constexpr double kTimeScale = 1'000'000;

double in_seconds(Duration time) { return static_cast<double>(time.ns) / 1e9; }
std::string seconds_json(Duration time) { return page_json::number(in_seconds(time)); }

template <class Items, class Value>
std::string column_of(const Items& items, double scale, Value value) {
  std::vector<double> values;
  values.reserve(items.size());
  for (const auto& item : items) values.push_back(static_cast<double>(value(item)));
  return page_column(values, scale);
}

// Returns the series `used` as fractions of `total`, or JSON null if the cluster has none of the
// resource.
std::string part_json(const std::vector<double>& used, std::int64_t total) {
  if (total == 0) return "null";
  return column_of(used, kFractionScale,
                   [&](double milli) { return milli / static_cast<double>(total); });
}

std::string line_name(const Shares::Line& line, std::string_view members) {
  const std::string count = with_separators(line.members) + " ";
  if (line.name.empty()) return count + "other " + std::string(members);
  return line.members == 1 ? line.name : line.name + " (" + count + std::string(members) + ")";
}

std::string shares_json(const Shares& shares, const std::vector<Shares::Line>& lines,
                        std::string_view members) {
  return page_json::list(lines, [&](const Shares::Line& line) {
    const auto column = [&](Shares::Figure figure, double scale) {
      return page_column(shares.means(line, figure), scale);
    };
    return page_json::object({{"name", page_json::text(line_name(line, members))},
                              {"cpus", column(Shares::Cpus, kFractionScale)},
                              {"mem", column(Shares::Mem, kFractionScale)},
                              {"gpus", column(Shares::Gpus, kFractionScale)},
                              {"dominant", column(Shares::Dominant, kFractionScale)},
                              {"waiting", column(Shares::Waiting, kCountScale)}});
  });
}

// For each framework, the index of the chart line that includes the framework, and the index of the
// chart line that includes its role.
struct LineIndices {
  std::vector<std::uint32_t> framework;
  std::vector<std::uint32_t> role;
};

// Returns the sampled waits as JSON. They are sorted by length, so that the page can find
// percentiles without sorting.
std::string waits_json(const WaitSample& sample, const LineIndices& places) {
  struct Entry {
    WaitSample::Wait wait;
    std::size_t group;
  };
  std::vector<Entry> entries;
  for (std::size_t group = 0; group < sample.groups().size(); ++group) {
    for (const auto& wait : sample.groups()[group].waits) entries.push_back({wait, group});
  }
  std::stable_sort(entries.begin(), entries.end(),
                   [](const Entry& a, const Entry& b) { return a.wait.length < b.wait.length; });
  using Of = const Entry&;
  return page_json::object(
      {{"lengths", column_of(entries, kTimeScale, [](Of e) { return in_seconds(e.wait.length); })},
       {"times", column_of(entries, kTimeScale, [](Of e) { return in_seconds(e.wait.since); })},
       {"groups", column_of(entries, 1, [](Of e) { return e.group; })},
       {"frameworks",
        column_of(entries, 1, [&](Of e) { return places.framework[e.wait.framework]; })},
       {"roles", column_of(entries, 1, [&](Of e) { return places.role[e.wait.framework]; })},
       {"weights", page_json::list(sample.groups(), [](const WaitSample::Group& group) {
          return page_json::number(group.weight());
        })}});
}

std::string heat_map_json(const Recording& recording) {
  constexpr double kCellScale = 1'000;
  const HeatMap& map = recording.heat_map();
  const RunLayout& layout = recording.layout();
  std::vector<std::string> rows;
  for (std::size_t first = 0; first < layout.agents.size(); first += map.agents_per_row()) {
    const std::size_t last = std::min(first + map.agents_per_row(), layout.agents.size()) - 1;
    rows.push_back(page_json::list(std::array{first, last}, [&](std::size_t agent) {
      return page_json::text(layout.agents[agent].name);
    }));
  }
  const auto cells = [&](Usage::Name name) {
    return layout.total[name] == 0 ? "null" : page_column(map.cells(name), kCellScale);
  };
  return page_json::object({{"rows", page_json::list(rows, std::identity{})},
                            {"agentsPerRow", std::to_string(map.agents_per_row())},
                            {"interval", seconds_json(map.timeline().interval())},
                            {"cpus", cells(Usage::Cpus)},
                            {"mem", cells(Usage::Mem)},
                            {"gpus", cells(Usage::Gpus)}});
}

// Returns the bars of the Gantt chart as JSON. A task gets one bar for each contiguous range of its
// CPUs.
std::string gantt_bars_json(const std::vector<TaskRecord>& tasks) {
  std::vector<std::pair<std::size_t, CpuSpan>> bars;
  for (std::size_t i = 0; i < tasks.size(); ++i) {
    if (tasks[i].cpus.empty()) bars.emplace_back(i, CpuSpan{});
    for (const CpuSpan& span : tasks[i].cpus) bars.emplace_back(i, span);
  }
  const auto cpus = [](std::int64_t milli) { return static_cast<double>(milli) / kCpuMilli; };
  return page_json::object(
      {{"tasks", column_of(bars, 1, [](const auto& bar) { return bar.first; })},
       {"begins",
        column_of(bars, kCpuMilli, [&](const auto& bar) { return cpus(bar.second.begin); })},
       {"ends",
        column_of(bars, kCpuMilli, [&](const auto& bar) { return cpus(bar.second.end); })}});
}

std::string gantt_json(const Recording& recording, const LineIndices& places) {
  const GanttSample& sample = recording.gantt();
  const RunLayout& layout = recording.layout();
  const std::vector<TaskRecord>& tasks = sample.tasks();
  std::vector<std::string> agents;
  for (std::size_t i = 0; i < layout.agents.size(); i += sample.stride()) {
    agents.push_back(page_json::object({{"name", page_json::text(layout.agents[i].name)},
                                        {"cpus", decimal(layout.agents[i].has[Usage::Cpus], 3)}}));
  }
  using Of = const TaskRecord&;
  const auto amounts = [&](Usage::Name name) {
    return column_of(tasks, 1000,
                     [&](Of t) { return static_cast<double>(t.amounts[name]) / 1000; });
  };
  const auto times = [&](auto time) {
    return column_of(tasks, kTimeScale, [&](Of t) { return in_seconds(time(t)); });
  };
  return page_json::object(
      {{"agents", page_json::list(agents, std::identity{})},
       {"stride", std::to_string(sample.stride())},
       {"stateNames", page_json::list(TaskRecord::kStateNames, page_json::text)},
       {"names", page_json::list(tasks,
                                 [&](Of t) {
                                   return page_json::text(layout.frameworks[t.framework].name +
                                                          "/" + t.name.str());
                                 })},
       {"rows", column_of(tasks, 1, [&](Of t) { return t.agent / sample.stride(); })},
       {"frameworks", column_of(tasks, 1, [&](Of t) { return places.framework[t.framework]; })},
       {"jobs", column_of(tasks, 1, [](Of t) { return t.job ? *t.job + 1 : 0; })},
       {"states", column_of(tasks, 1, [](Of t) { return static_cast<int>(t.state); })},
       {"submitted", times([](Of t) { return t.submitted; })},
       {"started", times([](Of t) { return t.started.value_or(t.ended); })},
       {"ended", times([](Of t) { return t.ended; })},
       {"cpus", amounts(Usage::Cpus)},
       {"mem", amounts(Usage::Mem)},
       {"gpus", amounts(Usage::Gpus)},
       {"bars", gantt_bars_json(tasks)}});
}

// Returns the agent indices as a JSON list of [first, last] pairs, one for each range of
// consecutive indices.
std::string agent_ranges_json(const std::vector<std::uint32_t>& agents) {
  std::vector<std::array<std::uint32_t, 2>> ranges;
  for (const std::uint32_t agent : agents) {
    if (ranges.empty() || ranges.back()[1] + 1 != agent) ranges.push_back({agent, agent});
    ranges.back()[1] = agent;
  }
  return page_json::list(ranges, [](const auto& range) {
    return page_json::list(range, [](std::uint32_t agent) { return std::to_string(agent); });
  });
}

// Returns the time series of the real cluster according to its job log, limited to the duration of
// the run. Returns JSON null if there are no recorded jobs.
std::string recorded_series_json(const Recording& recording, const LineIndices& places) {
  const RunLayout& layout = recording.layout();
  const Duration end = recording.end();
  if (layout.recorded.empty()) return "null";
  Timeline timeline(std::max<std::size_t>(recording.timeline().points(), 2), std::nullopt);
  const Timeline::Gauge waiting = timeline.add();
  const Timeline::Gauge cpus = timeline.add();
  const auto hold = [&](Timeline::Gauge gauge, Duration from, Duration length, double level) {
    if (from < end) timeline.change(gauge, from, level);
    if (from + length < end) timeline.change(gauge, from + length, -level);
  };
  WaitSample waits;
  for (const RunLayout::RecordedJob& job : layout.recorded) {
    hold(waiting, job.submit, job.wait, 1);
    hold(cpus, job.submit + job.wait, job.runs.value_or(end), static_cast<double>(job.cpus_milli));
    if (job.submit <= end) waits.add(0, {.since = job.submit, .length = job.wait});
  }
  timeline.close(end);
  return page_json::object({{"end", seconds_json(end)},
                            {"interval", seconds_json(timeline.interval())},
                            {"waiting", page_column(timeline.means(waiting), kCountScale)},
                            {"cpus", part_json(timeline.means(cpus), layout.total[Usage::Cpus])},
                            {"waits", waits_json(waits, places)}});
}

}  // namespace

std::string faults_json(const RunLayout& layout, Duration end) {
  const auto later = std::partition_point(layout.faults.begin(), layout.faults.end(),
                                          [&](const auto& fault) { return fault.from <= end; });
  return page_json::list(std::span(layout.faults.begin(), later), [&](const auto& fault) {
    return page_json::object({{"label", page_json::text(fault.label)},
                              {"from", seconds_json(fault.from)},
                              {"to", seconds_json(std::min(fault.to, end))},
                              {"agents", agent_ranges_json(fault.agents)}});
  });
}

std::string cluster_course_json(const Recording& recording) {
  const Timeline& timeline = recording.timeline();
  const Usage::Amounts& total = recording.layout().total;
  const auto count = [&](Recording::Gauge gauge) {
    return page_column(timeline.means(gauge), kCountScale);
  };
  return page_json::object(
      {{"end", seconds_json(recording.end())},
       {"interval", seconds_json(timeline.interval())},
       {"cpus", part_json(timeline.means(Recording::Cpus), total[Usage::Cpus])},
       {"mem", part_json(timeline.means(Recording::Mem), total[Usage::Mem])},
       {"gpus", part_json(timeline.means(Recording::Gpus), total[Usage::Gpus])},
       {"cards", part_json(timeline.means(Recording::Cards), total[Usage::Gpus])},
       {"fragmented", part_json(timeline.means(Recording::Fragmented), total[Usage::Gpus])},
       {"waiting", count(Recording::Waiting)},
       {"waitingPeaks", page_column(timeline.peaks(Recording::Waiting), 1)},
       {"running", count(Recording::Running)},
       {"onlyJobs", recording.layout().only_jobs ? "true" : "false"},
       {"jobsWaiting", recording.layout().any_jobs ? count(Recording::JobsWaiting) : "null"},
       {"jobsRunning", recording.layout().any_jobs ? count(Recording::JobsRunning) : "null"},
       {"agentsUp", count(Recording::AgentsUp)}});
}

std::string course_json(const Recording& recording) {
  const std::vector<Shares::Line> frameworks = recording.frameworks().lines();
  const std::vector<Shares::Line> roles = recording.roles().lines();
  const std::vector<std::uint32_t> role_places = recording.roles().places_in(roles);
  LineIndices places{.framework = recording.frameworks().places_in(frameworks)};
  for (std::uint32_t i = 0; i < places.framework.size(); ++i) {
    places.role.push_back(role_places[recording.role_of(i)]);
  }
  return page_json::object(
      {{"cluster", cluster_course_json(recording)},
       {"faults", faults_json(recording.layout(), recording.end())},
       {"frameworks", shares_json(recording.frameworks(), frameworks, "frameworks")},
       {"roles", shares_json(recording.roles(), roles, "roles")},
       {"waiting", waits_json(recording.waits(Recording::UntilLaunch), places)},
       {"latency", waits_json(recording.waits(Recording::UntilRunning), places)},
       {"jobWaiting", waits_json(recording.waits(Recording::OfJobs), places)},
       {"recorded", recorded_series_json(recording, places)},
       {"heatMap", heat_map_json(recording)},
       {"gantt", gantt_json(recording, places)}});
}

}  // namespace meseta::planning
