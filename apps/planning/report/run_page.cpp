#include "planning/report/run_page.hpp"

#include <algorithm>
#include <string_view>

#include "model/results/loss_text.hpp"
#include "planning/report/course_json.hpp"
#include "planning/report/document.hpp"
#include "planning/report/figure_page.hpp"
#include "planning/report/figure_words.hpp"
#include "planning/report/page_json.hpp"
#include "planning/report/run_answer.hpp"
#include "planning/report/summary_figures.hpp"

namespace meseta::planning {

namespace {

std::string part_of_all(std::uint64_t part, std::uint64_t all) {
  return with_separators(part) + " of " + with_separators(all);
}

std::string points_note(const Timeline& timeline) {
  return "Each line has " + with_separators(timeline.points()) + " points, each averaged over " +
         to_text(timeline.interval()) +
         "; --report-points sets their number. Where several points share a pixel, a band shows "
         "the lowest and the highest.";
}

std::string lines_note(const Shares& shares, const std::string& members) {
  if (shares.members() <= Shares::kLinesMax) return "";
  return "There are " + with_separators(shares.members()) + " " + members +
         ". A line that represents several of them shows their sum.";
}

std::string sample_note(const WaitSample& sample, const std::string& noun = "tasks") {
  if (sample.kept() == sample.seen()) return "";
  return "Estimated from a random sample: " + part_of_all(sample.kept(), sample.seen()) + " " +
         noun + ".";
}

std::string heat_map_note(const HeatMap& map) {
  const std::string agents = map.agents_per_row() == 1
                                 ? "one agent"
                                 : with_separators(map.agents_per_row()) + " neighbouring agents";
  return "Each cell shows the mean of " + agents + " over " + to_text(map.timeline().interval()) +
         ".";
}

std::string gantt_note(const GanttSample& sample) {
  if (sample.tasks().size() == sample.seen() && sample.stride() == 1) return "";
  std::string note =
      "The chart shows " + part_of_all(sample.tasks().size(), sample.seen()) + " tasks:";
  if (sample.floor() >= Duration{})
    note += " the longest, down to " + to_text(sample.floor()) + ",";
  note += sample.floor() >= Duration{} ? " on " : " those on ";
  note += sample.stride() == 1 ? "all agents" : "one agent in " + with_separators(sample.stride());
  return note + ". jobs.csv lists them all.";
}

// Returns, for each chart, a note that says how its data were aggregated or sampled.
std::string remarks_json(const Recording& recording) {
  return page_json::object(
      {{"points", page_json::text(points_note(recording.timeline()))},
       {"frameworks", page_json::text(lines_note(recording.frameworks(), "frameworks"))},
       {"roles", page_json::text(lines_note(recording.roles(), "roles"))},
       {"waiting", page_json::text(sample_note(recording.waits(Recording::UntilLaunch)))},
       {"latency", page_json::text(sample_note(recording.waits(Recording::UntilRunning)))},
       {"jobWaiting", page_json::text(sample_note(recording.waits(Recording::OfJobs), "jobs"))},
       {"heatMap", page_json::text(heat_map_note(recording.heat_map()))},
       {"gantt", page_json::text(gantt_note(recording.gantt()))}});
}

std::string page_goal_json(const GoalResult& goal) {
  return page_json::object(
      {{"goal", page_json::text(goal.expr)},
       {"words", page_json::text(figure_words(goal.expr))},
       {"value",
        page_json::text(goal.why_unmeasured.empty() ? to_text(goal.value) : goal.why_unmeasured)},
       {"met", goal.met ? "true" : "false"}});
}

std::string page_reason_json(const WaitGroup& group) {
  return page_json::object({{"reason", page_json::text(group.reason)},
                            {"tasks", std::to_string(group.tasks)},
                            {"unplaced", std::to_string(group.unplaced)},
                            {"mean", decimal(group.mean.ns, 9)},
                            {"longest", decimal(group.max.ns, 9)}});
}

}  // namespace

std::string run_page_html(const RunPage& page) {
  const Summary& summary = page.summary;
  const RunLayout& layout = page.recording.layout();
  FigurePage figures{.title = summary.scenario,
                     .command = page.command,
                     .headlines = summary_headlines(summary),
                     .notes = summary_warnings(summary),
                     .tables = summary_tables(summary),
                     .answer = run_answer(summary, layout),
                     .caveats = caveats_of(summary.losses),
                     .assumptions = run_assumptions(summary, layout)};
  if (layout.any_jobs) put_jobs_first(summary, layout.only_jobs, figures);
  figures.notes.insert(figures.notes.begin(), page.warnings.begin(), page.warnings.end());
  return html_document(
      page_json::object({{"kind", page_json::text("run")},
                         {"system", page_json::text(layout.imported_from)},
                         {"page", figure_page_json(figures)},
                         {"goals", page_json::list(summary.goals, page_goal_json)},
                         {"violations", page_json::list(summary.violations, page_json::text)},
                         {"reasons", page_json::list(summary.waited_for, page_reason_json)},
                         {"remarks", remarks_json(page.recording)},
                         {"course", course_json(page.recording)}}),
      TimeCharts::Yes);
}

}  // namespace meseta::planning
