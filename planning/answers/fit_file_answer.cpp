#include "planning/answers/fit_file_answer.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/answers/fit_answer.hpp"
#include "planning/answers/move_list.hpp"
#include "planning/moves/certainty.hpp"
#include "planning/moves/rolling_update.hpp"
#include "planning/moves/wanted_workloads.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/search/missing_agents.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kChartedWorkloadsMax = 20;

struct FileSample {
  struct Workload {
    std::uint64_t tasks = 0;
    std::uint64_t placed = 0;
    std::uint64_t replaces = 0;
    std::vector<ObstacleCount> obstacles;  // Of its first task without a place.

    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("tasks", self.tasks);
      v("placed", self.placed);
      v("replaces", self.replaces);
      v("obstacles", self.obstacles);
    }
  };

  StateFacts facts;
  std::vector<Workload> workloads;
  std::uint64_t tasks = 0;
  std::uint64_t placed = 0;
  std::uint64_t peaceful = 0;  // Placed without preemption.
  std::uint64_t unplaced_after_waiting = 0;
  bool sure = false;
  std::vector<std::string> replaced;
  std::vector<std::string> stalled;  // Workloads whose rolling update finds no room.
  std::uint64_t update_victims = 0;
  MoveList moves;
  MissingAgents missing;

  [[nodiscard]] bool has_room() const { return moves.unplaced == 0; }
  [[nodiscard]] bool fits() const { return has_room() && stalled.empty(); }
  [[nodiscard]] std::uint64_t stranded_victims() const { return moves.unplaced - (tasks - placed); }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("workloads", self.workloads);
    v("tasks", self.tasks);
    v("placed", self.placed);
    v("peaceful", self.peaceful);
    v("unplaced_after_waiting", self.unplaced_after_waiting);
    v("sure", self.sure);
    v("replaced", self.replaced);
    v("stalled", self.stalled);
    v("update_victims", self.update_victims);
    v("moves", self.moves);
    v("missing", self.missing);
  }
};

FileSample look_at_files(ClusterState& state, const std::vector<WantedWorkload>& workloads) {
  const AddedWorkloads added = add_workloads(state, workloads);
  FileSample sample{.tasks = added.tasks.size(), .replaced = added.replaced};
  std::vector<std::string> names;
  for (std::size_t i = 0; i < workloads.size(); ++i) {
    names.push_back(workloads[i].name);
    sample.workloads.push_back({.replaces = added.replaces[i]});
  }
  Arrangement cluster(state);
  const MoveOptions options{.preempt = true, .explain = true};
  const Moves moves = place(cluster, added.tasks, options);
  sample.moves = MoveList::of(cluster, moves, names);
  const std::uint32_t frameworks = framework_count(state.scenario);
  for (const std::uint32_t task : added.tasks) {
    FileSample::Workload& workload = sample.workloads[state.tasks[task].framework - frameworks];
    ++workload.tasks;
    if (cluster.agent_of(task) == kNowhere) continue;
    ++workload.placed;
    ++sample.placed;
  }
  for (const MoveList::Entry& move : sample.moves.all) {
    if (move.owner < frameworks || move.stop == kNowhere) continue;
    std::vector<ObstacleCount>& obstacles = sample.workloads[move.owner - frameworks].obstacles;
    if (obstacles.empty()) obstacles = sample.moves.stops[move.stop];
  }
  cluster.roll_back(0);
  sample.peaceful = sample.placed;
  if (moves.victims > 0) {
    sample.peaceful = sample.tasks - place(cluster, added.tasks, {.explain = true}).unplaced;
    cluster.roll_back(0);
  }
  if (!sample.has_room()) {
    sample.missing = missing_agents(state);
    return sample;
  }
  const RollingUpdate update = roll_out(state, added);
  sample.update_victims = update.victims;
  for (const auto& [workload, obstacles] : update.stalled) {
    sample.stalled.push_back(names[workload]);
    sample.workloads[workload].obstacles = obstacles;
  }
  sample.sure = update.sure && moves.victims == 0 && surely_placed(cluster, added.tasks);
  if (!sample.sure && place_waiting(cluster) > 0) {
    sample.unplaced_after_waiting = place(cluster, added.tasks, options).unplaced;
  }
  return sample;
}

std::string sentence_of_files(const FileSample& sample) {
  const std::string tasks = counted(sample.tasks, "task");
  std::string text;
  if (const std::size_t stalled = sample.stalled.size(); stalled > 0) {
    text = "It does not fit as a rolling update: " + sample.stalled.front() +
           (stalled > 1 ? " and " + counted(stalled - 1, "other") + " find" : " finds") +
           " no room beside the old tasks. If those end first, there is a place for " + tasks;
  } else if (!sample.has_room()) {
    text =
        "It does not fit: there is a place for " + with_separators(sample.placed) + " of " + tasks;
  } else {
    text = std::string(sample.sure ? "It fits" : "It fits if the scheduler chooses well") +
           ": there is a place for " + (sample.tasks > 1 ? "all " : "") + tasks;
  }
  if (sample.moves.victims > 0) {
    text += " by preemption of " + counted(sample.moves.victims, "other") + " (for " +
            with_separators(sample.peaceful) + " without)";
  }
  if (sample.stranded_victims() > 0)
    text += ", and none for " + counted(sample.stranded_victims(), "victim");
  if (sample.update_victims > sample.moves.victims)
    text += "; the rolling update preempts " + counted(sample.update_victims, "task");
  return text + (sample.has_room() ? "." : ". " + sample.missing.sentence);
}

Answer answer_of_files(const FileSample& sample, const Manifests& files) {
  Answer answer{.question = "fit",
                .sentence = sentence_of_files(sample),
                .notes = files.notes,
                .headlines = {{"New tasks with a place", with_separators(sample.placed),
                               "of " + with_separators(sample.tasks)},
                              {"Preempted tasks", with_separators(sample.moves.victims), ""}},
                .status = sample.fits() ? Met : Missed,
                .title = "Do these workloads fit?",
                .losses = files.losses};
  if (sample.missing.found)
    answer.headlines.push_back({"Agents to add", with_separators(sample.missing.agents), ""});
  Answer::Table all{.title = "Workloads",
                    .left = 2,
                    .rows = {{"workload", "resources", "tasks", "with a place", "replace"}}};
  Answer::Table stops{
      .title = "What stops them", .left = 2, .rows = {{"workload", "obstacle", "agents"}}};
  PageChart chart{.kind = PageChart::Kind::Bars,
                  .title = "Tasks of each workload",
                  .series = {{.name = "with a place"}, {.name = "without a place"}}};
  for (const bool whole : {false, true}) {
    for (std::size_t i = 0; i < files.workloads.size(); ++i) {
      const FileSample::Workload& one = sample.workloads[i];
      if ((one.placed == one.tasks) != whole) continue;
      const std::string name = files.workloads[i].kind + " " + files.workloads[i].name;
      all.rows.push_back({name, to_string(files.workloads[i].needs.resources),
                          with_separators(one.tasks), with_separators(one.placed),
                          with_separators(one.replaces)});
      for (const ObstacleCount& stop : one.obstacles)
        stops.rows.push_back({name, stop.text, with_separators(stop.agents)});
      if (chart.steps.size() == kChartedWorkloadsMax) continue;
      chart.steps.push_back(files.workloads[i].name);
      chart.series[0].points.push_back({.value = static_cast<double>(one.placed)});
      chart.series[1].points.push_back({.value = static_cast<double>(one.tasks - one.placed)});
    }
  }
  answer.tables = {all, stops};
  if (sample.stranded_victims() > 0)
    answer.tables.push_back(sample.moves.table("Tasks without a place", false));
  answer.tables.push_back(sample.moves.table("Placements", true));
  answer.charts = {chart};
  answer.notes.push_back(
      sample.replaced.empty()
          ? "No task of the cluster is named after these workloads, so all count in addition."
          : "The new tasks replace " + counted(sample.replaced.size(), "task") +
                " of the same workloads. The placements are those if the old ones end first.");
  if (sample.unplaced_after_waiting > 0) {
    answer.notes.push_back("If the waiting tasks are placed first, there is no place for " +
                           counted(sample.unplaced_after_waiting, "task") + ".");
  }
  return answer;
}

void write_missing_agents(JsonWriter& json, const MissingAgents& missing,
                          const Scenario& scenario) {
  json.open_object();
  json.key("found").boolean(missing.found);
  json.key("text").text(missing.sentence);
  if (missing.found) {
    json.key("agents").number(missing.agents);
    json.key("classes").open_object(JsonWriter::Shape::Flat);
    for (std::size_t i = 0; i < missing.by_class.size(); ++i) {
      if (missing.by_class[i] > 0) json.key(scenario.cluster[i].name).number(missing.by_class[i]);
    }
    json.close();
    if (missing.price) json.key("monthly").fixed(*missing.price, 6);
    json.key("bound");
    missing.price ? json.fixed(missing.bound, 6)
                  : json.number(static_cast<std::uint64_t>(missing.bound));
  }
  json.close();
}

void write_fit_of_files(JsonWriter& json, const FileSample& sample, const Manifests& files,
                        const Scenario& scenario) {
  json.key("fits").boolean(sample.fits());
  json.key("certain").boolean(sample.sure && !can_lack_room(scenario.losses) &&
                              !can_lack_room(files.losses));
  write_name_list(json.key("stalled"), sample.stalled);
  json.key("placed").number(sample.placed);
  json.key("placed_without_preemption").number(sample.peaceful);
  json.key("workloads").open_array();
  for (std::size_t i = 0; i < files.workloads.size(); ++i) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("name").text(files.workloads[i].name);
    json.key("kind").text(files.workloads[i].kind);
    json.key("role").text(files.workloads[i].role);
    json.key("tasks").number(sample.workloads[i].tasks);
    json.key("placed").number(sample.workloads[i].placed);
    json.key("replaces").number(sample.workloads[i].replaces);
    write_obstacles(json.key("stopped_by"), sample.workloads[i].obstacles);
    json.close();
  }
  json.close();
  json.key("missing");
  sample.has_room() ? json.null() : write_missing_agents(json, sample.missing, scenario);
  write_name_list(json.key("replaced"), sample.replaced);
  sample.moves.write(json.key("tasks"));
}

Result<CopiesAnswer> count_copies_of_file(const StateSource& source, const FailureDomains& domains,
                                          const Manifests& files) {
  const WantedWorkload& only = files.workloads.front();
  const WantedTask task{
      .needs = only.needs, .role = only.role, .rules = only.rules, .priority = only.needs.priority};
  return count_copies(source, task, domains, [&](ClusterState& state) {
    const std::size_t added = add_workloads(state, files.workloads).tasks.size();
    state.tasks.resize(state.tasks.size() - added);
  });
}

}  // namespace

bool has_one_shape(const Manifests& files) {
  return files.workloads.size() == 1 && !files.workloads.front().rules.every_agent;
}

Result<RenderedAnswer> answer_fit_of_files(const Question& question, StateSource source,
                                           const Manifests& files, const FitFileOptions& options) {
  std::optional<CopiesAnswer> copies;
  if (options.domains) {
    auto made = count_copies_of_file(source, *options.domains, files);
    TRY(made);
    copies = *std::move(made);
  }
  const auto samples = source.each<FileSample>(
      [&](ClusterState& state) { return look_at_files(state, files.workloads); });
  TRY(samples);
  const FileSample& worst = *std::ranges::max_element(*samples, {}, [](const FileSample& one) {
    return std::tuple(one.moves.unplaced, one.stalled.size(), !one.sure);
  });
  const std::uint64_t seed =
      question.seeds.first + static_cast<std::uint64_t>(&worst - samples->data());

  Answer answer = answer_of_files(worst, files);
  const bool counted_exactly = !copies || copies->answer.certainty.starts_with("Exact");
  source.describe(answer, {.exact = worst.sure && counted_exactly, .preempts = true});
  answer.certainty += placement_certainty(
      worst.fits(), worst.sure,
      can_lack_room(question.plan.scenario.losses) || can_lack_room(files.losses));
  worst.moves.note_budgets(answer);
  if (samples->size() > 1)
    answer.certainty += " The answer is that of the worst seed, " + std::to_string(seed) + ".";
  if (copies) {
    const std::string text = "Copies of " + files.workloads.front().name +
                             ", counting those of the file: " + copies->answer.sentence;
    if (options.count_in_sentence) {
      answer.sentence += " " + text;
    } else {
      answer.notes.insert(answer.notes.begin(), text);
    }
    answer.headlines.push_back(copies->answer.headlines.front());
    answer.headlines.back().label = "Copies that fit";
    answer.more_charts = copies->answer.charts;
  }
  return render_answer(question, std::move(answer), [&](JsonWriter& json) {
    copies ? copies->write(json) : source.write(json);
    if (!source.recorded()) json.key("tasks_seed").number(seed);
    write_fit_of_files(json, worst, files, question.plan.scenario);
  });
}

}  // namespace meseta::planning
