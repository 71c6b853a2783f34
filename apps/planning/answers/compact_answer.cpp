#include "planning/answers/compact_answer.hpp"

#include <algorithm>
#include <numeric>

#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/estimate.hpp"
#include "planning/questions/recorded_state.hpp"
#include "planning/search/fewest_agents.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kChartedClassesMax = 15;

struct CompactFigures {
  const Question& question;
  CompactionRules rules;
  bool recorded = false;
  std::uint32_t present = 0;
  std::vector<Compaction> seeds;
  // The indices into `seeds`, sorted by the number of agents needed. Seeds for which no cluster was
  // large enough come last.
  std::vector<std::size_t> order;
  FewestAgents fewest = {};

  // Returns the result at the 90th percentile of the number of agents, by the nearest-rank method.
  [[nodiscard]] const Compaction& chosen() const {
    return seeds[order[(9 * order.size() + 9) / 10 - 1]];
  }
  [[nodiscard]] const Compaction& least() const { return seeds[order.front()]; }
  [[nodiscard]] const Compaction& most() const { return seeds[order.back()]; }
  [[nodiscard]] std::string text(const Compaction& one) const {
    return one.agents > 0
               ? with_separators(one.agents)
               : "more than " + with_separators(std::uint64_t{rules.copies_max} * present);
  }
  [[nodiscard]] std::string share(const Compaction& one) const {
    return one.agents > 0 ? percent_text(static_cast<double>(one.agents) / present) : "-";
  }
};

std::string sentence_of_compact(const CompactFigures& figures) {
  const Compaction& chosen = figures.chosen();
  if (chosen.agents == 0) {
    return "No cluster of up to " +
           counted(std::uint64_t{figures.rules.copies_max} * figures.present, "agent") +
           " of this mix holds the workload.";
  }
  const std::optional<std::uint64_t>& enough = figures.fewest.enough;
  return "If agents are drawn at random, the workload fits on " + counted(chosen.agents, "agent") +
         ", " + figures.share(chosen) + " of the present " + with_separators(figures.present) +
         (enough && *enough < chosen.agents
              ? "; if they are chosen deliberately, it fits on " + with_separators(*enough)
              : "") +
         ". The lower bound is " + with_separators(figures.fewest.bound) + ".";
}

std::string certainty_of_compact(const CompactFigures& figures) {
  const std::size_t seeds = figures.seeds.size();
  std::string text =
      "A single seed tries only one random order of the agents, so there is no range; use more "
      "--seeds.";
  if (seeds > 1) {
    text =
        "The figure for random agents is the 90th percentile of " + counted(seeds, "random order") +
        " in which agents are removed. These orders leave " + figures.text(figures.least()) +
        " to " + figures.text(figures.most()) +
        " agents. The largest number is enough for another order with a probability of at least " +
        percent_text(static_cast<double>(seeds) / static_cast<double>(seeds + 1)) + ".";
  }
  text += " Up to " + with_separators(figures.chosen().allowed) + " of " +
          counted(figures.chosen().tasks, "task");
  return text + (figures.recorded
                     ? " may find no place. The recorded tasks are placed from scratch."
                     : " may wait for more than " + print_duration(figures.rules.wait.ns) +
                           " in a simulation.");
}

void add_compact_notes(const CompactFigures& figures, Answer& answer) {
  const Compaction& chosen = figures.chosen();
  if (chosen.pending > chosen.allowed) {
    answer.notes.push_back("The present cluster is too small, with " +
                           counted(chosen.pending, "pending task") + ". Copies of it were tried.");
  }
  if (figures.recorded && chosen.pending > 0) {
    answer.notes.push_back("When tasks are placed from scratch, " +
                           counted(chosen.pending, "task") +
                           " cannot be placed even in the present cluster, for example because of "
                           "a quota. The same number may remain unplaced in a smaller cluster.");
  }
  if (chosen.agents == 0) {
    answer.notes.emplace_back(
        "Raise --copies-max, --pending or --wait. If a quota or a constraint holds tasks back, "
        "more "
        "agents do not help; `meseta run` shows what they wait for.");
  }
  if (chosen.hopeless > 0) {
    answer.notes.push_back("Not counted: " + counted(chosen.hopeless, "task") +
                           " that no agent could run, even with nothing else on it.");
  }
}

Answer answer_of_compact(const CompactFigures& figures) {
  const Compaction& chosen = figures.chosen();
  Answer answer{
      .question = "compact",
      .sentence = sentence_of_compact(figures),
      .certainty = certainty_of_compact(figures),
      .headlines = {{"Agents, drawn at random", figures.text(chosen), "90th percentile"},
                    {"Lower bound", with_separators(figures.fewest.bound),
                     "for any choice of agents"},
                    {"Of the present cluster", figures.share(chosen),
                     counted(figures.present, "agent")},
                    {"All seeds",
                     figures.text(figures.least()) + " to " + figures.text(figures.most()), ""}},
      .status = chosen.agents == 0 ? Missed : Met};
  add_compact_notes(figures, answer);
  Answer::Table seeds{.title = "Seeds", .rows = {{"seed", "agents", "of the present"}}};
  PageChart by_seed{.kind = PageChart::Kind::Bars,
                    .title = "Agents that remain with each random order",
                    .steps_title = "seed",
                    .series = {{.name = "agents"}}};
  for (const std::size_t i : figures.order) {
    const Compaction& one = figures.seeds[i];
    const std::string seed = std::to_string(figures.question.seeds.first + i);
    seeds.add([&] { return std::vector{seed, figures.text(one), figures.share(one)}; });
    by_seed.steps.push_back(seed);
    by_seed.series[0].points.emplace_back();
    if (one.agents > 0) by_seed.series[0].points.back().value = one.agents;
  }
  answer.tables = {seeds};
  answer.charts = {by_seed};
  if (chosen.agents == 0) return answer;

  const std::vector<AgentClass>& cluster = figures.question.plan.scenario.cluster;
  std::vector<std::size_t> classes(cluster.size());
  std::iota(classes.begin(), classes.end(), 0);
  std::ranges::stable_sort(classes, std::greater<>(), [&](std::size_t i) {
    return std::pair(chosen.by_class[i], cluster[i].count);
  });
  Answer::Table mix{.title = "Agents at the 90th percentile",
                    .rows = {{"class", "present", "remaining"}}};
  PageChart by_class{.kind = PageChart::Kind::Bars,
                     .title = "Agents of the largest classes",
                     .steps_title = "class",
                     .series = {{.name = "present"}, {.name = "remaining"}}};
  for (const std::size_t i : classes) {
    mix.add([&] {
      return std::vector{cluster[i].name, with_separators(cluster[i].count),
                         with_separators(chosen.by_class[i])};
    });
    if (by_class.steps.size() == kChartedClassesMax) continue;
    by_class.steps.push_back(cluster[i].name);
    by_class.series[0].points.push_back({.value = cluster[i].count});
    by_class.series[1].points.push_back({.value = chosen.by_class[i]});
  }
  answer.tables.push_back(mix);
  answer.charts.push_back(by_class);
  return answer;
}

void write_compact(JsonWriter& json, const CompactFigures& figures) {
  const auto write_agents = [&](const char* key, const Compaction& one) {
    json.key(key);
    one.agents > 0 ? json.number(one.agents) : json.null();
  };
  json.key("source").text(figures.recorded ? "recorded" : "simulated");
  json.key("present").number(figures.present);
  write_agents("agents", figures.chosen());
  write_agents("min", figures.least());
  write_agents("max", figures.most());
  json.key("bound").number(figures.fewest.bound);
  if (figures.fewest.enough) json.key("enough").number(*figures.fewest.enough);
  json.key("classes").open_object();
  for (std::size_t i = 0; i < figures.chosen().by_class.size(); ++i) {
    json.key(figures.question.plan.scenario.cluster[i].name).number(figures.chosen().by_class[i]);
  }
  json.close();
  json.key("by_seed").open_array();
  for (std::size_t i = 0; i < figures.seeds.size(); ++i) {
    const Compaction& one = figures.seeds[i];
    json.open_object(JsonWriter::Shape::Flat);
    json.key("seed").number(figures.question.seeds.first + i);
    write_agents("agents", one);
    json.key("tasks").number(one.tasks);
    json.key("pending_allowed").number(one.allowed);
    json.key("pending_at_present").number(one.pending);
    json.key("too_large").number(one.hopeless);
    json.close();
  }
  json.close();
}

}  // namespace

Result<RenderedAnswer> answer_compact(const Question& question, const CompactOptions& options) {
  const Scenario& scenario = question.plan.scenario;
  const CompactionRules& rules = options.rules;
  std::optional<ClusterState> state;
  if (has_recorded_state(scenario) && !options.simulate) state.emplace(recorded_state(scenario));
  auto seeds = for_each_seed<Compaction>(question, [&](std::uint64_t seed) -> Result<Compaction> {
    // Each seed runs in a separate process with its own copy of `state`, so it is safe to move from
    // `state`.
    if (state) return compact_recorded(*std::move(state), seed, rules);
    return compact_simulated(question.plan, seed, rules);
  });
  TRY(seeds);

  CompactFigures figures{question, rules, state.has_value(), agent_count(scenario),
                         *std::move(seeds)};
  figures.order.resize(figures.seeds.size());
  std::iota(figures.order.begin(), figures.order.end(), 0);
  std::ranges::stable_sort(figures.order, {}, [&](std::size_t i) {
    return std::pair(figures.seeds[i].agents == 0, figures.seeds[i].agents);
  });
  const auto chosen = static_cast<std::uint64_t>(&figures.chosen() - figures.seeds.data());
  figures.fewest =
      state ? fewest_recorded(*state, figures.least())
            : fewest_simulated(scenario, question.seeds.first + chosen, rules, figures.chosen());
  Answer answer = answer_of_compact(figures);
  if (state) add_preemption_notes(scenario, answer);
  if (state && state->waiting > 0) {
    answer.notes.push_back("Not counted: " + counted(state->waiting, "waiting task") +
                           ". Add --simulate to place them too.");
    add_loss_of_missing_agents(scenario, answer);
  }
  if (const std::string note = unrecorded_note(scenario, "--simulate"); state && !note.empty()) {
    answer.notes.push_back(note);
  }
  return render_answer(question, std::move(answer),
                       [&](JsonWriter& json) { write_compact(json, figures); });
}

}  // namespace meseta::planning
