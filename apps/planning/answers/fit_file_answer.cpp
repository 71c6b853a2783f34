#include "planning/answers/fit_file_answer.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/answers/file_sample.hpp"
#include "planning/answers/fit_answer.hpp"
#include "planning/answers/likely_answer.hpp"
#include "planning/moves/copy_counter.hpp"
#include "planning/moves/wanted_workloads.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/estimate.hpp"
#include "text/page_values.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kChartedWorkloadsMax = 20;

const WantedWorkload* first_refused(const Manifests& files) {
  const auto found = std::ranges::find_if(
      files.workloads, [](const WantedWorkload& one) { return !one.refusal.empty(); });
  return found == files.workloads.end() ? nullptr : &*found;
}

// Makes the workloads that the Kubernetes API server would reject impossible to place. It adds a
// constraint on the property `.admitted`, which no agent has.
Manifests make_refused_unplaceable(Manifests files) {
  for (WantedWorkload& workload : files.workloads) {
    if (!workload.refusal.empty()) workload.rules.constraints.push_back({.property = ".admitted"});
  }
  return files;
}

void add_what_is_missing(const ClusterState& state, const Manifests& files,
                         const std::optional<SchedulerSeeds>& seeds, FileSample& sample) {
  if (first_refused(files) == nullptr) {
    if (!sample.has_room()) sample.missing = missing_agents(state, seeds);
    return;
  }
  sample.sure = false;
  sample.missing.sentence = "More agents do not help.";
  for (std::size_t i = 0; i < files.workloads.size(); ++i) {
    const std::string& refusal = files.workloads[i].refusal;
    if (!refusal.empty())
      sample.workloads[i].unfit_reasons = {{"admission", refusal, state.agents.size()}};
  }
}

// Returns a sentence that says how many tasks fit if every autoscaler scales to its maximum.
// Returns an empty string if no workload has an autoscaler that can add tasks.
Result<std::string> note_on_autoscalers(StateSource source, std::vector<WantedWorkload> workloads) {
  std::vector<std::string> maxima;
  for (WantedWorkload& one : workloads) {
    if (one.count_max <= one.count) continue;
    one.count = one.count_max;
    maxima.push_back(one.name + " " + with_separators(one.count_max));
  }
  if (maxima.empty()) return "";
  const std::string begin =
      "With the autoscalers at their maximum (" + join_texts(maxima, ", ") + "), ";
  std::uint64_t tasks = 0;
  for (const WantedWorkload& one : workloads) tasks += one.count;
  if (tasks > kPlacedCopiesMax) return begin + "there are too many tasks to try.";
  auto state = source.first();
  TRY(state);
  const FileSample sample = sample_workloads(*state, workloads, scheduler_seeds(source));
  return begin + "there is a place for " + with_separators(sample.placed) + " of " +
         counted(sample.tasks, "task") + ".";
}

// Returns the beginning of the answer's sentence for the case that the workloads do not fit with
// some seeds of kube-scheduler, although another seed or the best packing does better.
std::string likely_unfit_text(const FileSample& sample) {
  const FileSample::Likely& likely = *sample.likely;
  const std::uint64_t seeds = likely.placed.size();
  if (2 * likely.failures > seeds) {
    return "It is not likely to fit: there is a place for " +
           Estimate::of_outcomes(likely.placed).text() + " of " + counted(sample.tasks, "task");
  }
  return "It is likely to fit, but not " + with_some_seeds(likely.failures, seeds) +
         ": at worst there is a place for " + with_separators(sample.placed) + " of " +
         counted(sample.tasks, "task");
}

std::string sentence_of_files(const FileSample& sample, const Manifests& files) {
  if (const WantedWorkload* const refused = first_refused(files))
    return "It does not fit: " + refused->name + " is refused, as " + refused->refusal + ".";
  const std::optional<FileSample::Likely>& likely = sample.likely;
  const bool by_luck = likely && likely->failures < likely->placed.size();
  const bool packs_better = likely && likely->best_placed > sample.placed;
  const std::string tasks = counted(sample.tasks, "task");
  std::string text;
  if (const std::size_t stalled = sample.stalled.size(); stalled > 0) {
    text = "It does not fit as a rolling update" +
           (by_luck ? " " + with_some_seeds(likely->failures, likely->placed.size()) : "") + ": " +
           sample.stalled.front() +
           (stalled > 1 ? " and " + counted(stalled - 1, "other") + " do" : " does") +
           " not fit alongside the old tasks. If the old tasks end first, there is a place for " +
           tasks;
  } else if (!sample.has_room() && (by_luck || packs_better)) {
    text = likely_unfit_text(sample);
  } else if (!sample.has_room()) {
    text =
        "It does not fit: there is a place for " + with_separators(sample.placed) + " of " + tasks;
  } else {
    text = std::string(sample.sure ? "It fits"
                       : likely    ? "It is likely to fit"
                                   : "It fits if the scheduler chooses well") +
           ": there is a place for " + (sample.tasks > 1 ? "all " : "") + tasks;
  }
  if (sample.moves.victims > 0) {
    text += " by preempting " + counted(sample.moves.victims, "other") + " (" +
            with_separators(sample.without_preemption) + " without preemption)";
  }
  if (sample.stranded_victims() > 0)
    text += ", but no place for " + counted(sample.stranded_victims(), "victim");
  if (sample.update_victims > sample.moves.victims)
    text += "; the rolling update preempts " + counted(sample.update_victims, "task");
  if (packs_better && !by_luck)
    text += "; the best packing found places " + with_separators(likely->best_placed);
  return text + (sample.has_room() ? "." : ". " + sample.missing.sentence);
}

Answer answer_of_files(const FileSample& sample, const Manifests& files) {
  Answer answer{.question = "fit",
                .sentence = sentence_of_files(sample, files),
                .notes = files.notes,
                .headlines = {{"New tasks with a place", with_separators(sample.placed),
                               "of " + with_separators(sample.tasks)},
                              {"Preempted tasks", with_separators(sample.moves.victims), ""}},
                .status = sample.fits() && first_refused(files) == nullptr ? Met : Missed,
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
      answer.names.push_back(files.workloads[i].name);
      all.rows.push_back({name, to_string(files.workloads[i].needs.resources),
                          with_separators(one.tasks), with_separators(one.placed),
                          with_separators(one.replaces)});
      for (const UnfitCount& stop : one.unfit_reasons)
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
          ? "No task in the cluster is named after these workloads, so all new tasks are "
            "additional."
          : "The new tasks replace " + counted(sample.replaced.size(), "task") +
                " of the same workloads. The placements assume that the old tasks end first.");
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

bool files_may_lack_capacity(const FileSample& sample, const Manifests& files,
                             const Scenario& scenario) {
  return may_lack_capacity(sample.likely ? sample.likely->losses : scenario.losses) ||
         may_lack_capacity(files.losses);
}

void write_fit_of_files(JsonWriter& json, const FileSample& sample, const Manifests& files,
                        const Scenario& scenario) {
  json.key("fits").boolean(sample.fits() && first_refused(files) == nullptr);
  json.key("certain").boolean(sample.sure && !files_may_lack_capacity(sample, files, scenario));
  if (sample.likely) {
    json.key("tasks_seed").number(sample.likely->worst_seed);
    Estimate::of_outcomes(sample.likely->placed).write(json.key("placed_by_seeds"));
    json.key("placed_by_best_packing").number(sample.likely->best_placed);
  }
  write_name_list(json.key("stalled"), sample.stalled);
  json.key("placed").number(sample.placed);
  json.key("placed_without_preemption").number(sample.without_preemption);
  json.key("workloads").open_array();
  for (std::size_t i = 0; i < files.workloads.size(); ++i) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("name").text(files.workloads[i].name);
    json.key("kind").text(files.workloads[i].kind);
    json.key("role").text(files.workloads[i].role);
    json.key("tasks").number(sample.workloads[i].tasks);
    json.key("placed").number(sample.workloads[i].placed);
    json.key("replaces").number(sample.workloads[i].replaces);
    write_unfit_reasons(json.key("stopped_by"), sample.workloads[i].unfit_reasons);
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
                                           const Manifests& wanted, const FitFileOptions& options) {
  const Manifests files = make_refused_unplaceable(wanted);
  const auto at_maximum = note_on_autoscalers(source, files.workloads);
  TRY(at_maximum);
  const std::optional<SchedulerSeeds> seeds = scheduler_seeds(source);
  std::optional<CopiesAnswer> copies;
  if (options.domains) {
    auto counted = count_copies_of_file(source, *options.domains, files);
    TRY(counted);
    copies = *std::move(counted);
  }
  const auto samples = source.each<FileSample>([&](ClusterState& state) {
    FileSample sample = sample_workloads(state, files.workloads, seeds);
    add_what_is_missing(state, files, seeds, sample);
    return sample;
  });
  TRY(samples);
  const FileSample& worst = *std::ranges::max_element(*samples, {}, [](const FileSample& one) {
    return std::tuple(one.moves.unplaced, one.stalled.size(), !one.sure);
  });
  const std::uint64_t seed =
      question.seeds.first + static_cast<std::uint64_t>(&worst - samples->data());

  Answer answer = answer_of_files(worst, files);
  const bool counted_exactly = !copies || copies->answer.certainty.starts_with("Exact");
  source.describe(answer, {.exact = worst.sure && counted_exactly, .preempts = true});
  if (worst.likely && !worst.sure) {
    describe_scheduler(question.plan.scenario, worst.likely->placed.size(), answer,
                       !worst.has_room());
  } else {
    answer.certainty += placement_certainty(
        worst.fits(), worst.sure, files_may_lack_capacity(worst, files, question.plan.scenario));
  }
  if (worst.likely && !options.count_in_sentence) answer.import_losses = worst.likely->losses;
  if (!at_maximum->empty()) answer.sentence += " " + *at_maximum;
  worst.moves.note_budgets(answer);
  if (samples->size() > 1)
    answer.certainty += " The answer is for the worst seed, " + std::to_string(seed) + ".";
  if (copies) {
    const std::string text = "Copies of " + files.workloads.front().name +
                             ", including those in the file: " + copies->answer.sentence;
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
