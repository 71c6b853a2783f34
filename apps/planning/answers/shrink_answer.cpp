#include "planning/answers/shrink_answer.hpp"

#include <algorithm>

#include "engine/base/number_text.hpp"
#include "planning/answers/concerned_tasks.hpp"
#include "planning/answers/likely_answer.hpp"
#include "planning/money/money_text.hpp"
#include "planning/search/agent_facts.hpp"
#include "planning/search/purchase.hpp"
#include "planning/search/shrinking.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

struct ShrinkFigures {
  const PackedPlan& input;
  const ClusterState& state;
  std::uint64_t headroom;
  Shrinking plan;
  // `present` is the monthly price of the present cluster, and `saving` is the monthly price of the
  // removed agents.
  Int128 present = 0;
  Int128 saving = 0;
  std::uint64_t moved = 0;
  Int128 packed_saving = 0;

  [[nodiscard]] const AgentClass& class_of(std::uint32_t agent) const {
    return state.scenario.cluster[state.agents[agent].of_class];
  }
  [[nodiscard]] std::string monthly(Int128 sum) const {
    return monthly_text(sum, state.scenario.currency);
  }
  // Returns a lower bound for the price of the remaining agents, or for their number if the search
  // does not minimize the price.
  [[nodiscard]] Int128 bound() const {
    return (plan.by_price ? present - saving : Int128{plan.kept_agents.size()}) - plan.gap;
  }
  [[nodiscard]] std::string bound_text() const {
    return plan.by_price ? monthly(bound()) : counted(static_cast<std::uint64_t>(bound()), "agent");
  }
};

std::string sentence_of_shrink(const ShrinkFigures& figures) {
  const Shrinking& plan = figures.plan;
  std::string text = with_separators(plan.steps.size()) + " of " +
                     counted(figures.state.agents.size(), "agent") + " can be removed";
  if (plan.steps.empty())
    text = plan.gap == 0 ? "No agent can be removed" : "No agent was found that can be removed";
  if (figures.saving > 0) text += ", and that saves " + figures.monthly(figures.saving);
  if (plan.exposed.empty()) return text + ".";
  std::map<std::string, std::uint64_t> by_domain;
  for (const ExposedTask& one : plan.exposed) ++by_domain[one.domain];
  const auto worst =
      std::ranges::max_element(by_domain, {}, [](const auto& one) { return one.second; });
  return text + "; even today, the loss of " + figures.input.domains.noun + " " + worst->first +
         " leaves " + counted(worst->second, "task") + " without a place.";
}

void add_scheduler_to_shrink(const ShrinkFigures& figures, Answer& answer) {
  const Shrinking& plan = figures.plan;
  describe_scheduler(figures.state.scenario, plan.seeds, answer);
  answer.certainty += " The plan works with every seed.";
  if (plan.unplaced_today > 0) {
    answer.sentence += " Even today, kube-scheduler can leave " +
                       counted(plan.unplaced_today, plan.exposed.empty() ? "task" : "more task") +
                       " without a place after a loss.";
  }
  if (plan.packed.size() > plan.steps.size()) {
    answer.sentence +=
        " With the best packing found, " + with_separators(plan.packed.size()) +
        " could be removed" +
        (figures.packed_saving > 0 ? ", saving " + figures.monthly(figures.packed_saving) : "") +
        ".";
  }
  const auto kept = std::ranges::find(plan.kept_agents, "scheduler", &Shrinking::KeptAgent::reason);
  if (plan.steps.empty() && kept != plan.kept_agents.end())
    answer.sentence += " With fewer agents, " + kept->text + ".";
  ConcernedTasks concerned(figures.state);
  for (const Shrinking::Step& step : plan.steps) concerned.add(step.moves);
  if (!figures.input.domains.of_class.empty()) concerned.add_running();
  answer.import_losses = concerned.losses(true);
  const bool keeps_all = plan.packed.empty() && plan.exposed.empty() && plan.unplaced_today == 0;
  if (keeps_all) drop_losses(*answer.import_losses, ImportLoss::ErrorDirection::Optimistic);
}

void add_shrink_certainty(const ShrinkFigures& figures, Answer& answer) {
  const Shrinking& plan = figures.plan;
  figures.input.describe(answer, plan.exposed, plan.held_back);
  answer.certainty += " The lower bound for what remains is " + figures.bound_text();
  if (plan.gap == 0) {
    answer.certainty += ", and this plan reaches it.";
  } else {
    answer.certainty +=
        plan.by_price
            ? ", so no plan saves more than " + figures.monthly(figures.saving + plan.gap) + "."
            : ", so at most " +
                  with_separators(plan.steps.size() + static_cast<std::uint64_t>(plan.gap)) +
                  " can be removed.";
  }
  if (plan.seeds > 0) {
    add_scheduler_to_shrink(figures, answer);
  } else if (figures.moved > 0) {
    answer.certainty +=
        " Each move is allowed at its step, but a scheduler can choose other agents. Check each "
        "step with `meseta plan drain`, or leave --headroom.";
  }
  answer.notes.insert(answer.notes.begin(),
                      "All agents to be removed are cordoned first. Then each is drained and "
                      "removed. Tasks on the other agents are not moved.");
  if (plan.unchecked_steps > 0 && plan.seeds > 0) {
    answer.notes.emplace_back("Losses were checked after the last step.");
  } else if (plan.unchecked_steps > 0) {
    answer.notes.push_back(
        "Losses were checked after " + with_separators(plan.steps.size() - plan.unchecked_steps) +
        " of " + counted(plan.steps.size(), "step") +
        ", including the last one. After the other steps there is also enough capacity, but "
        "quotas, spread rules and affinity rules were not checked.");
  }
  if (plan.steps.empty() && !figures.input.domains.of_class.empty())
    answer.notes.emplace_back("`--failure-domain none` plans without spare capacity for a loss.");
  if (figures.headroom > 0) {
    answer.notes.push_back("No move leaves an agent with less than " +
                           print_odds(static_cast<std::int64_t>(figures.headroom)) +
                           " of its CPUs or memory free, even after a loss.");
  }
  if (!plan.by_price && !plan.steps.empty()) {
    answer.notes.emplace_back(
        "Not all classes have a price, so the search minimizes the number of agents. Savings "
        "include only agents that have a price.");
  }
}

AgentPicture picture_of_shrink(const ShrinkFigures& figures) {
  const ClusterState& state = figures.state;
  AgentPicture picture{.title = "How full the agents are, before and after"};
  std::vector<Quantities> free;
  for (const ClusterState::Host& host : state.agents) {
    free.push_back(host.free.scalars());
    picture.agents.push_back({host.name, state.scenario.cluster[host.of_class].name,
                              fullness_of(host.total, free.back())});
  }
  std::size_t number = 0;
  for (const Shrinking::Step& step : figures.plan.steps) {
    picture.agents[step.agent].change = AgentPicture::Change::Removed;
    picture.agents[step.agent].note = "step " + with_separators(++number);
    for (const Move& move : step.moves)
      free[move.to] -= state.shapes[state.tasks[move.task].shape].needs.resources.scalars();
  }
  for (const Shrinking::KeptAgent& stay : figures.plan.kept_agents) {
    picture.agents[stay.agent].after =
        fullness_of(state.agents[stay.agent].total, free[stay.agent]);
    picture.agents[stay.agent].note = stay.text;
  }
  return picture;
}

Answer answer_of_shrink(const ShrinkFigures& figures) {
  const ClusterState& state = figures.state;
  const Shrinking& plan = figures.plan;
  const bool priced = has_priced_class(state.scenario);
  Answer answer{.question = "shrink",
                .sentence = sentence_of_shrink(figures),
                .agents = picture_of_shrink(figures)};
  answer.headlines = {{"Agents that can be removed", with_separators(plan.steps.size()),
                       "of " + with_separators(state.agents.size())},
                      {"Tasks that move", with_separators(figures.moved),
                       "of " + with_separators(state.tasks.size())},
                      {"Lower bound for what remains", figures.bound_text(),
                       plan.gap == 0 ? "reached" : "not reached"}};
  Answer::Table steps{.title = "Agents to remove, in this order",
                      .left = 3,
                      .rows = {{"step", "agent", "class", "tasks to move"}}};
  if (priced) {
    answer.headlines.insert(answer.headlines.begin(), {"Saving", figures.monthly(figures.saving),
                                                       "of " + figures.monthly(figures.present)});
    steps.rows[0].emplace_back("monthly saving");
  }
  for (const Shrinking::Step& step : plan.steps) {
    steps.add([&] {
      const AgentClass& agents = figures.class_of(step.agent);
      std::vector row{with_separators(steps.rows.size()), state.agents[step.agent].name,
                      agents.name, with_separators(step.moves.size())};
      if (priced)
        row.push_back(agents.price ? money_text(*agents.price, state.scenario.currency) : "-");
      return row;
    });
  }
  Answer::Table kept_table{.title = "Agents that stay", .left = 2, .rows = {{"agent", "why"}}};
  for (const Shrinking::KeptAgent& stay : plan.kept_agents) {
    kept_table.add([&] { return std::vector{state.agents[stay.agent].name, stay.text}; });
  }
  answer.tables = {steps, kept_table};
  add_shrink_certainty(figures, answer);
  return answer;
}

void write_shrink(JsonWriter& json, const ShrinkFigures& figures) {
  const Shrinking& plan = figures.plan;
  const std::vector<ClusterState::Host>& agents = figures.state.agents;
  json.key("present").number(agents.size());
  json.key("remaining").number(plan.kept_agents.size());
  if (has_priced_class(figures.state.scenario)) {
    json.key("currency").text(figures.state.scenario.currency);
    write_money(json.key("price"), figures.present - figures.saving);
    write_money(json.key("saving"), figures.saving);
  }
  json.key("objective").text(plan.by_price ? "price" : "agents");
  write_money(json.key("bound"), figures.bound() * (plan.by_price ? 1 : 1'000'000));
  json.key("proven").boolean(plan.gap == 0);
  json.key("unchecked_steps").number(plan.unchecked_steps);
  if (plan.seeds > 0) {
    json.key("left_today").number(plan.unplaced_today);
    json.key("best_packing").open_object(JsonWriter::Shape::Flat);
    json.key("remaining").number(agents.size() - plan.packed.size());
    if (has_priced_class(figures.state.scenario))
      write_money(json.key("saving"), figures.packed_saving);
    json.close();
  }
  figures.input.write(json, plan.exposed, plan.held_back);
  json.key("steps").open_array();
  for (const Shrinking::Step& step : plan.steps) {
    json.open_object();
    json.key("agent").text(agents[step.agent].name);
    json.key("class").text(figures.class_of(step.agent).name);
    json.key("tasks").open_array();
    for (const Move& move : step.moves) {
      json.open_object(JsonWriter::Shape::Flat);
      figures.input.write_task(json, move.task);
      json.key("from").text(agents[step.agent].name);
      json.key("to").text(agents[move.to].name);
      json.key("evicted_before").number(move.evicted_before);
      json.close();
    }
    json.close();
    json.close();
  }
  json.close();
  json.key("stays").open_array();
  for (const Shrinking::KeptAgent& stay : plan.kept_agents) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("agent").text(agents[stay.agent].name);
    json.key("reason").text(stay.reason);
    json.key("text").text(stay.text);
    json.close();
  }
  json.close();
}

}  // namespace

RenderedAnswer answer_shrink(const Question& question, const PackedPlan& input,
                             std::uint64_t headroom) {
  ShrinkFigures figures{
      input, input.state, headroom,
      Shrinking::of(input.state, {input.kept, input.domains, headroom, input.effort_percent,
                                  scheduler_seeds(input.source)})};
  for (const std::uint32_t agent : figures.plan.packed)
    figures.packed_saving += figures.class_of(agent).price.value_or(0);
  for (const AgentClass& agents : question.plan.scenario.cluster)
    figures.present += Int128{agents.price.value_or(0)} * agents.count;
  for (const Shrinking::Step& step : figures.plan.steps) {
    figures.saving += figures.class_of(step.agent).price.value_or(0);
    figures.moved += step.moves.size();
  }
  Answer answer = answer_of_shrink(figures);
  if (!question.plan.goals.empty())
    answer.notes.emplace_back(
        "The scenario's goals are ignored here; `meseta plan buy` simulates them.");
  return render_answer(question, std::move(answer),
                       [&](JsonWriter& json) { write_shrink(json, figures); });
}

}  // namespace meseta::planning
