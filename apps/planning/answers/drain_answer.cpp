#include "planning/answers/drain_answer.hpp"

#include <algorithm>

#include "engine/base/try.hpp"
#include "planning/answers/drain_sample.hpp"
#include "planning/answers/likely_answer.hpp"
#include "planning/answers/replay_answer.hpp"
#include "planning/questions/agent_loss.hpp"
#include "planning/questions/goal_runs.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

struct DrainFigures {
  struct Use {
    std::string name;
    Estimate before;
    Estimate after;
  };

  std::vector<std::string> agents;
  Estimate moved;
  Estimate unplaced;
  Estimate by_hand;
  Estimate held;
  Estimate stranded;
  Estimate victims;
  bool sure = false;
  // True if the import is incomplete in a way that can leave the real cluster with less capacity
  // than the scenario has.
  bool may_lack_capacity = false;
  std::vector<Use> uses;
  // The sample whose moves are listed: the first sample with the highest number of unplaced tasks.
  const DrainSample* shown = nullptr;
  std::optional<std::uint64_t> shown_seed;
  // `with` holds the runs in which the agents stay, and `runs_without_agents` the runs in which
  // they are removed. Both are empty if no goals are checked.
  GoalRuns runs_with_agents;
  GoalRuns runs_without_agents;
  AgentLoss
      loss;  // How and when the agents are removed in the runs stored in `runs_without_agents`.
  const LikelyDrain* likely = nullptr;

  [[nodiscard]] bool safe() const { return unplaced.max == 0 && by_hand.max == 0; }
};

AgentPicture picture_of_drain(const DrainSample& sample, const Scenario& scenario,
                              const std::vector<bool>& removed) {
  AgentPicture picture{.title = "The agents before and after the drain"};
  for (const AgentClass& agents : scenario.cluster) {
    for (std::uint32_t i = 0; i < agents.count; ++i) {
      const std::size_t agent = picture.agents.size();
      picture.agents.push_back(
          {agent_name(agents, i), agents.name, sample.full_before[agent] / 1000.0,
           removed[agent] ? 0 : sample.full_after[agent] / 1000.0,
           removed[agent] ? AgentPicture::Change::Removed : AgentPicture::Change::Kept});
    }
  }
  return picture;
}

DrainFigures figures_of_drain(const std::vector<DrainSample>& samples, const Scenario& scenario,
                              const std::vector<bool>& removed, const LikelyDrain* likely) {
  const auto estimate = [&](auto get) { return Estimate::of(samples, get, likely != nullptr); };
  DrainFigures figures{
      .moved = estimate([](const DrainSample& one) { return one.moves.all.size() - one.unplaced; }),
      .unplaced = estimate(std::mem_fn(&DrainSample::unplaced)),
      .by_hand = estimate(std::mem_fn(&DrainSample::by_hand)),
      .held = estimate(std::mem_fn(&DrainSample::held)),
      .stranded = estimate([](const DrainSample& one) { return one.unplaced - one.held; }),
      .victims = estimate([](const DrainSample& one) { return one.moves.victims; }),
      .sure = std::ranges::all_of(samples, &DrainSample::sure),
      .may_lack_capacity = may_lack_capacity(likely != nullptr ? likely->losses : scenario.losses),
      .shown = &*std::ranges::max_element(samples, {}, &DrainSample::unplaced),
      .likely = likely};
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

// Returns the kind of fault that simulates the removal of the agents. A drain kills tasks, and
// batch and trace frameworks do not restart a killed task, which would free capacity for the other
// tasks. So if the scenario has such a framework, the agents are shut down instead. `detail:
// placement` can only simulate the loss of an agent.
FaultSpec::Kind fault_for_drain(const Scenario& scenario) {
  if (scenario.detail == Scenario::Detail::Placement) return FaultSpec::Kind::Lose;
  const auto drops_killed_tasks = [](const FrameworkSpec& one) { return one.batch || one.trace; };
  return std::ranges::any_of(scenario.frameworks, drops_killed_tasks) ? FaultSpec::Kind::TakeDown
                                                                      : FaultSpec::Kind::Drain;
}

std::string drain_fault_note(const AgentLoss& loss) {
  const std::string timing = loss.timing_text() + ".";
  if (loss.kind == FaultSpec::Kind::Drain)
    return "To check the goals, the agents are drained " + timing;
  if (loss.kind == FaultSpec::Kind::TakeDown)
    return "To check the goals, the agents are shut down " + timing + " Their tasks start again.";
  return "With `detail: placement` the agents cannot be drained. To check the goals, they are "
         "treated as lost " +
         timing;
}

AgentLoss drain_as_loss(const StateSource& source, const std::vector<bool>& removed) {
  AgentLoss loss{.kind = fault_for_drain(source.question().plan.scenario), .at = source.time()};
  for (std::uint32_t agent = 0; agent < removed.size(); ++agent) {
    if (removed[agent]) loss.agents.push_back(agent);
  }
  return loss;
}

Result<void> run_drain_goals(const Question& question, DrainFigures& figures) {
  const RunPlan& plan = question.plan;
  for (GoalRuns* const side : {&figures.runs_with_agents, &figures.runs_without_agents}) {
    auto runs = for_each_seed<GoalRun>(question, [&](std::uint64_t seed) {
      return GoalRun::of(
          side == &figures.runs_with_agents ? plan : figures.loss.added_to(plan, seed), seed);
    });
    TRY(runs);
    side->all = *std::move(runs);
  }
  return {};
}

std::string placement_clause(const DrainFigures& figures) {
  const Estimate& unplaced = figures.unplaced;
  if (figures.sure) return " and every task has a place";
  if (unplaced.likely == 0) {
    const std::vector<DrainSample>& all = figures.likely->samples;
    const auto good =
        static_cast<std::uint64_t>(std::ranges::count(all, 0U, &DrainSample::unplaced));
    if (good == all.size()) return " and every task is likely to have a place";
    return " and every task is likely to have a place, but " +
           with_some_seeds(all.size() - good, all.size()) + " there is none for up to " +
           counted(figures.shown->unplaced, "task");
  }
  if (unplaced.max == 0) return " and every task has a place if the scheduler chooses well";
  std::string text;
  if (figures.held.max > 0) {
    text += (figures.stranded.max > 0 ? ", " : " and ") + figures.held.words("task") +
            " cannot be evicted";
  }
  if (figures.stranded.max > 0)
    text += " and there is no place for " + figures.stranded.words("task");
  if (figures.likely == nullptr ||
      static_cast<double>(figures.likely->best_unplaced) >= *unplaced.likely)
    return text;
  return text + "; the best packing found leaves " +
         (figures.likely->best_unplaced == 0 ? "none"
                                             : with_separators(figures.likely->best_unplaced));
}

std::string not_replaced_clause(const DrainFigures& figures) {
  if (figures.by_hand.max == 0) return "";
  const std::string begin = "; it is not safe, as " + figures.by_hand.words("task");
  for (const MoveList::Entry& move : figures.shown->moves.all) {
    if (!move.why_not_replaced.empty() && !move.preempted)
      return begin + " would not be replaced (" + move.task + ": " + move.why_not_replaced + ")";
  }
  return begin + " must be started again by hand";
}

std::string sentence_of_drain(const DrainFigures& figures) {
  const Estimate& moved = figures.moved;
  std::string text = figures.agents.size() == 1
                         ? "Without " + figures.agents.front()
                         : "Without these " + counted(figures.agents.size(), "agent");
  text += ", " + (moved.max == 0 ? "no task" : moved.words("task")) +
          (moved.max == 0 || moved.is_one() ? " moves" : " move");
  if (const Estimate& victims = figures.victims; victims.max > 0) {
    text += ", " + victims.words("task") + (victims.is_one() ? " is" : " are") + " preempted";
  }
  text += placement_clause(figures) + not_replaced_clause(figures);
  if (figures.runs_with_agents.all.empty()) return text + ".";
  return text + "; " + figures.runs_without_agents.of_all(figures.runs_without_agents.good()) +
         " seeds meet the goals (before: " + with_separators(figures.runs_with_agents.good()) +
         ").";
}

void add_drain_goals(const DrainFigures& figures, const RunPlan& plan, Answer& answer) {
  const std::vector<Goal>& goals = plan.goals;
  const GoalRuns& with = figures.runs_with_agents;
  const GoalRuns& without = figures.runs_without_agents;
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
  answer.notes.push_back(drain_fault_note(figures.loss));
  if (const std::string note = figures.loss.lengthening_note(plan); !note.empty())
    answer.notes.push_back(note);
  answer.certainty += " With the drain, " + without.of_all(without.good()) +
                      " seeds meet the goals. " + without.confidence_text();
  for (std::size_t i = 0; i < goals.size(); ++i) {
    if (const std::string reason = without.miss_reason(i); !reason.empty())
      answer.notes.push_back("The goal '" + goals[i].expr + "' is missed, as " + reason + ".");
  }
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
                .status = figures.safe() ? Met : Missed};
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
  const DrainSample& shown = *figures.shown;
  answer.tables = {uses, shown.moves.table("Tasks without a place" + seed, false),
                   shown.moves.table("Tasks that move" + seed, true)};
  shown.moves.note_budgets(answer);
  if (std::ranges::count(shown.moves.all, name_of(placement::Rule::Spread), &MoveList::Entry::why) >
      0) {
    answer.notes.emplace_back(
        "Drained agents still count in spread rules. A task that a spread rule blocks may be "
        "placed once those agents are deleted.");
  }
  if (shown.can_return > 0) {
    answer.notes.push_back("Tasks that tolerate the cordon can be put back on a drained agent: " +
                           with_separators(shown.can_return) + " of them.");
  }
  if (shown.ended > 0) {
    answer.notes.push_back("Tasks that run on every agent end with their agent: " +
                           with_separators(shown.ended) + " of them.");
  }
  if (shown.unplaced_after_waiting > 0) {
    answer.notes.push_back("If the waiting tasks are placed first, there is no place for " +
                           counted(shown.unplaced_after_waiting, "task") + ".");
  }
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
  for (const auto& [key, runs] : {std::pair{"goals_before", &figures.runs_with_agents},
                                  {"goals_after", &figures.runs_without_agents}}) {
    if (runs->all.empty()) continue;
    json.key(key).open_object();
    runs->write(json, goals);
    json.close();
  }
  if (figures.shown_seed) json.key("tasks_seed").number(*figures.shown_seed);
  if (figures.likely != nullptr) {
    json.key("best_packing").open_object(JsonWriter::Shape::Flat);
    json.key("unplaced").number(figures.likely->best_unplaced);
    json.close();
  }
  json.key("safe").boolean(figures.safe());
  json.key("certain").boolean(figures.safe() && figures.sure && !figures.may_lack_capacity);
  figures.shown->moves.write(json.key("tasks"));
}

}  // namespace

Result<RenderedAnswer> answer_drain(const Question& question, StateSource source,
                                    const DrainOptions& options) {
  const RunPlan& plan = question.plan;
  const std::vector<bool>& removed = options.removed;
  const bool pictured = question.out.has_value();
  std::optional<LikelyDrain> likely;
  std::vector<DrainSample> of_states;
  if (const auto seeds = scheduler_seeds(source)) {
    const auto state = source.first();
    TRY(state);
    likely = LikelyDrain::of(*state, removed, pictured, *seeds);
  } else {
    auto all = source.each<DrainSample>(
        [&](const ClusterState& state) { return sample_drain(state, removed, pictured); });
    TRY(all);
    of_states = *std::move(all);
  }
  const std::vector<DrainSample>& samples = likely ? likely->samples : of_states;
  DrainFigures figures =
      figures_of_drain(samples, plan.scenario, removed, likely ? &*likely : nullptr);
  if (!source.recorded() || samples.size() > 1) {
    figures.shown_seed =
        question.seeds.first + static_cast<std::uint64_t>(figures.shown - samples.data());
  }
  const bool has_goals = !plan.goals.empty() && !options.skip_goals;
  if (has_goals) {
    figures.loss = drain_as_loss(source, removed);
    TRY(run_drain_goals(question, figures));
  }
  Answer answer = answer_of_drain(figures);
  const auto is_likely = [&](const DrainSample& one) {
    return static_cast<double>(one.unplaced) == figures.unplaced.likely;
  };
  const DrainSample& drawn = likely ? *std::ranges::find_if(samples, is_likely) : *figures.shown;
  if (pictured) answer.agents = picture_of_drain(drawn, plan.scenario, removed);
  if (likely) answer.import_losses = likely->losses;
  source.describe(answer, {.exact = figures.sure, .preempts = true});
  if (likely && !figures.sure) {
    describe_scheduler(plan.scenario, samples.size(), answer, figures.moved.varies());
  } else if (figures.held.max == 0 || figures.stranded.max > 0) {
    answer.certainty +=
        placement_certainty(figures.unplaced.max == 0, figures.sure, figures.may_lack_capacity);
  }
  if (has_goals) add_drain_goals(figures, plan, answer);
  const auto write = [&](JsonWriter& json) {
    source.write(json);
    write_drain(json, figures, plan.goals);
  };
  if (!has_goals) return render_answer(question, std::move(answer), write);
  const GoalRuns* const approved = answer.status == Met ? &figures.runs_without_agents : nullptr;
  return render_with_replay(question, std::move(answer), approved, write, nullptr);
}

}  // namespace meseta::planning
