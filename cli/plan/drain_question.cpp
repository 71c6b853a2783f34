// `meseta plan drain`: what happens if these agents are removed?
#include <algorithm>
#include <array>

#include "cli/plan/plan_commands.hpp"
#include "cli/plan/question_flags.hpp"
#include "cli/plan/state_source.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/goal_runs.hpp"
#include "planning/questions/packing.hpp"
#include "text/readable.hpp"

namespace meseta::cli::planning {

namespace {

constexpr std::array kDrainedNames{KnownName::Cpus, KnownName::Mem, KnownName::Disk,
                                   KnownName::Gpus};

struct DrainMove {
  std::string task;
  std::uint32_t framework = 0;
  std::uint32_t shape = 0;  // In DrainSample::shapes.
  std::string from;
  std::string to;  // Empty: it finds no place.
  std::string why;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("task", self.task);
    v("framework", self.framework);
    v("shape", self.shape);
    v("from", self.from);
    v("to", self.to);
    v("why", self.why);
  }
};

struct DrainUse {
  Quantities used;
  Quantities total;

  [[nodiscard]] double share(KnownName name) const {
    const auto all = static_cast<double>(total.get(name).milli);
    return all == 0 ? 0 : static_cast<double>(used.get(name).milli) / all;
  }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("used", self.used);
    v("total", self.total);
  }
};

struct DrainSample {
  StateFacts facts;
  std::vector<DrainMove> moves;
  std::vector<std::string> shapes;
  std::uint64_t unplaced = 0;
  DrainUse before;
  DrainUse after;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("facts", self.facts);
    v("moves", self.moves);
    v("shapes", self.shapes);
    v("unplaced", self.unplaced);
    v("before", self.before);
    v("after", self.after);
  }
};

struct DrainFigures {
  struct Use {
    std::string name;
    Estimate before;
    Estimate after;
  };

  std::vector<std::string> agents;
  std::vector<std::string> frameworks;
  Estimate moved;
  Estimate unplaced;
  std::vector<Use> uses;
  const DrainSample* shown = nullptr;  // The first with the most tasks without a place.
  std::optional<std::uint64_t> shown_seed;
  GoalRuns with;  // The agents. Both are empty if no goals are checked.
  GoalRuns without;
};

DrainSample look_at_drain(const ClusterState& state, const std::vector<bool>& removed) {
  DrainSample sample;
  std::vector<std::uint32_t> agents;
  for (std::uint32_t i = 0; i < removed.size(); ++i) {
    if (removed[i]) agents.push_back(i);
    if (!state.agents[i].up) continue;
    sample.before.total += state.agents[i].total.scalars();
    if (!removed[i]) sample.after.total += state.agents[i].total.scalars();
  }
  for (const ClusterState::Task& task : state.tasks) sample.before.used += task.held.scalars();
  sample.after.used = sample.before.used;
  const Packing::Moves moves = Packing(state).remove(agents);
  sample.unplaced = moves.unplaced;
  std::vector<std::uint32_t> shapes(state.shapes.size(), kNowhere);
  for (const Packing::Move& move : moves.all) {
    const ClusterState::Task& task = state.tasks[move.task];
    if (shapes[task.shape] == kNowhere) {
      shapes[task.shape] = static_cast<std::uint32_t>(sample.shapes.size());
      sample.shapes.push_back(to_string(state.shapes[task.shape].needs.resources));
    }
    if (move.agent == kNowhere) sample.after.used -= task.held.scalars();
    sample.moves.push_back(
        {task.name, task.framework, shapes[task.shape], state.agents[task.agent].name,
         move.agent == kNowhere ? "" : state.agents[move.agent].name, std::string(move.why)});
  }
  return sample;
}

DrainFigures figures_of_drain(const std::vector<DrainSample>& samples, const Scenario& scenario,
                              const std::vector<bool>& removed) {
  DrainFigures figures{
      .frameworks = framework_names(scenario),
      .moved = Estimate::of(samples,
                            [](const DrainSample& one) { return one.moves.size() - one.unplaced; }),
      .unplaced = Estimate::of(samples, std::mem_fn(&DrainSample::unplaced)),
      .shown = &*std::ranges::max_element(samples, {}, &DrainSample::unplaced)};
  std::size_t agent = 0;
  for (const AgentClass& agents : scenario.cluster) {
    for (std::uint32_t i = 0; i < agents.count; ++i) {
      if (removed[agent++]) figures.agents.push_back(agent_name(agents, i));
    }
  }
  for (const KnownName name : kDrainedNames) {
    if (samples.front().before.total.get(name) == Quantity{}) continue;
    figures.uses.push_back(
        {std::string(ResourceName(name).view()),
         Estimate::of(samples, [name](const DrainSample& one) { return one.before.share(name); }),
         Estimate::of(samples, [name](const DrainSample& one) { return one.after.share(name); })});
  }
  return figures;
}

Result<void> run_drain_goals(const Question& question, const std::vector<bool>& removed,
                             DrainFigures& figures) {
  RunPlan smaller = question.plan;
  remove_agents(smaller.scenario, removed);
  for (const auto& side :
       {std::pair{&question.plan, &figures.with}, {&smaller, &figures.without}}) {
    auto runs = for_each_seed<GoalRun>(
        question, [&](std::uint64_t seed) { return GoalRun::of(*side.first, seed); });
    TRY(runs);
    side.second->all = *std::move(runs);
  }
  return {};
}

std::string sentence_of_drain(const DrainFigures& figures) {
  const Estimate& moved = figures.moved;
  const Estimate& unplaced = figures.unplaced;
  std::string text = figures.agents.size() == 1
                         ? "Without " + figures.agents.front()
                         : "Without these " + counted(figures.agents.size(), "agent");
  text += ", " + (moved.max == 0 ? "no task" : moved.words("task")) +
          (moved.max == 0 || moved.is_one() ? " moves" : " move");
  text += unplaced.max == 0 ? " and every task has a place"
                            : " and there is no place for " + unplaced.words("task");
  if (figures.with.all.empty()) return text + ".";
  return text + "; " + figures.without.of_all(figures.without.good()) +
         " seeds meet the goals (before: " + with_separators(figures.with.good()) + ").";
}

void add_drain_goals(const DrainFigures& figures, const std::vector<Goal>& goals, Answer& answer) {
  const GoalRuns& with = figures.with;
  const GoalRuns& without = figures.without;
  Answer::Table table{.title = "Goals, in runs with and without the agents",
                      .rows = {{"goal", "before", "met", "after", "met"}}};
  for (std::size_t i = 0; i < goals.size(); ++i) {
    table.rows.push_back({goals[i].expr, with.value_text(i), with.of_all(with.met(i)),
                          without.value_text(i), without.of_all(without.met(i))});
  }
  answer.tables.insert(answer.tables.begin() + 1, table);
  answer.headlines.push_back({"Seeds that meet the goals", without.of_all(without.good()),
                              "before: " + with.of_all(with.good())});
  answer.simulated = true;
  answer.certainty += " Without the agents, the chance that a seed meets the goals is " +
                      without.share_interval() + ", with 95 % confidence.";
  if (without.good() < without.all.size()) answer.status = Missed;
  for (const GoalRuns* const runs : {&with, &without}) {
    if (runs->violation_note().empty()) continue;
    answer.notes.push_back(runs->violation_note());
    answer.status = Violated;
  }
}

Answer answer_of_drain(const DrainFigures& figures) {
  Answer answer{.question = "drain",
                .sentence = sentence_of_drain(figures),
                .headlines = {{"Agents removed", with_separators(figures.agents.size()), ""},
                              {"Tasks that move", figures.moved.text(), ""},
                              {"Tasks without a place", figures.unplaced.text(), ""}},
                .status = figures.unplaced.max > 0 ? Missed : Met};
  Answer::Table uses{.title = "Utilization", .rows = {{"resource", "before", "after"}}};
  PageChart chart{.kind = PageChart::Kind::Bars,
                  .title = "Utilization before and after",
                  .unit = PageChart::Unit::Fraction,
                  .series = {{.name = "before"}, {.name = "after"}}};
  const auto text = [](const Estimate& share) {
    return percent_text(share.mean) +
           (share.varies() ? " ± " + percent_text(share.interval->high - share.mean) : "");
  };
  for (const DrainFigures::Use& use : figures.uses) {
    uses.rows.push_back({use.name, text(use.before), text(use.after)});
    chart.steps.push_back(use.name);
    chart.series[0].points.push_back(use.before.point());
    chart.series[1].points.push_back(use.after.point());
  }
  const std::string seed =
      figures.shown_seed ? ", with seed " + std::to_string(*figures.shown_seed) : "";
  Answer::Table stuck{.title = "Tasks without a place" + seed,
                      .left = 5,
                      .rows = {{"task", "framework", "resources", "from", "reason"}}};
  Answer::Table moved{.title = "Tasks that move" + seed,
                      .left = 5,
                      .rows = {{"task", "framework", "resources", "from", "to"}}};
  for (const DrainMove& move : figures.shown->moves) {
    (move.to.empty() ? stuck : moved).add([&]() -> std::vector<std::string> {
      return {move.task, figures.frameworks[move.framework], figures.shown->shapes[move.shape],
              move.from, move.to.empty() ? move.why : move.to};
    });
  }
  answer.tables = {uses, stuck, moved};
  answer.charts = {chart};
  return answer;
}

void write_drain(JsonWriter& json, const DrainFigures& figures, const std::vector<Goal>& goals) {
  json.key("agents").open_array(JsonWriter::Shape::Flat);
  for (const std::string& name : figures.agents) json.text(name);
  json.close();
  figures.moved.write(json.key("moved"));
  figures.unplaced.write(json.key("unplaced"));
  json.key("utilization").open_object();
  for (const DrainFigures::Use& use : figures.uses) {
    json.key(use.name).open_object();
    use.before.write(json.key("before"));
    use.after.write(json.key("after"));
    json.close();
  }
  json.close();
  for (const auto& [key, runs] :
       {std::pair{"goals_before", &figures.with}, {"goals_after", &figures.without}}) {
    if (runs->all.empty()) continue;
    json.key(key).open_object();
    runs->write(json, goals);
    json.close();
  }
  if (figures.shown_seed) json.key("tasks_seed").number(*figures.shown_seed);
  json.key("tasks").open_array();
  for (const DrainMove& move : figures.shown->moves) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("task").text(move.task);
    json.key("framework").text(figures.frameworks[move.framework]);
    json.key("resources").text(figures.shown->shapes[move.shape]);
    json.key("from").text(move.from);
    json.key("to");
    move.to.empty() ? json.null() : json.text(move.to);
    if (move.to.empty()) json.key("reason").text(move.why);
    json.close();
  }
  json.close();
}

Result<std::vector<bool>> read_drained_agents(const Flags& flags, const Scenario& scenario) {
  auto removed =
      agents_matching(scenario, listed_values(flags, "agents"), listed_values(flags, "domain"));
  if (removed && std::ranges::count(*removed, true) == 0) {
    return refuse("missing agents to remove; expected --agents or --domain");
  }
  if (removed && std::ranges::count(*removed, false) == 0) {
    return refuse("all agents would be removed; keep at least one agent");
  }
  return removed;
}

int answer_drain(const Flags& flags) {
  const auto question = read_question(*plan_drain_command().line, flags);
  if (!question) return bad_input(question.error().message);
  const RunPlan& plan = question->plan;
  const auto removed = read_drained_agents(flags, plan.scenario);
  if (!removed) return bad_input(removed.error().message);
  auto source = StateSource::read(*question, flags);
  if (!source) return bad_input(source.error().message);
  const auto samples = source->each<DrainSample>(
      [&](const ClusterState& state) { return look_at_drain(state, *removed); });
  if (!samples) return bad_input(samples.error().message);

  DrainFigures figures = figures_of_drain(*samples, plan.scenario, *removed);
  if (!source->recorded()) {
    figures.shown_seed =
        question->seeds.first + static_cast<std::uint64_t>(figures.shown - samples->data());
  }
  const bool has_goals = !plan.goals.empty() && !flags.has("skip-goals");
  if (has_goals) {
    const auto ran = run_drain_goals(*question, *removed, figures);
    if (!ran) return bad_input(ran.error().message);
  }
  Answer answer = answer_of_drain(figures);
  source->describe(answer);
  answer.certainty +=
      " Tasks move to the fullest agents with room. A framework can choose other agents.";
  if (has_goals) add_drain_goals(figures, plan.goals, answer);
  return deliver(*question, std::move(answer), [&](JsonWriter& json) {
    source->write(json);
    write_drain(json, figures, plan.goals);
  });
}

}  // namespace

}  // namespace meseta::cli::planning

namespace meseta::cli {

Command plan_drain_command() {
  static const CommandLine kLine = planning::with_question_flags(
      {.command = "plan drain",
       .summary = "Show what happens if some agents are removed.",
       .about = "No cluster is changed. The exit status is 1 if a task finds no place or a goal is "
                "missed without the agents.",
       .flags = {{.name = "agents",
                  .value = "A,B",
                  .help = "Agents to remove: names of agents or classes, with the wildcards * and "
                          "?.",
                  .repeatable = true},
                 {.name = "domain",
                  .value = "A,B",
                  .help = "Domains to remove, with all domains below them.",
                  .repeatable = true},
                 planning::StateSource::flag(),
                 planning::goal_flag(),
                 {.name = "skip-goals", .help = "Do not simulate the scenario for its goals."}}},
      "1..10");
  return {Purpose::Simulate, &kLine, planning::answer_drain};
}

}  // namespace meseta::cli
