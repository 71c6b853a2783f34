// `meseta plan buy` for the tasks of one state.

#include "planning/answers/buy_answer.hpp"
#include "planning/answers/concerned_tasks.hpp"
#include "planning/answers/likely_answer.hpp"
#include "planning/money/money_text.hpp"
#include "planning/moves/wanted_workloads.hpp"
#include "planning/search/agent_facts.hpp"
#include "planning/search/likely_purchase.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// Returns what the answer must add.
Answer add_future_tasks(const FutureTasks& future, ClusterState& state) {
  const Manifests& files = future.files;
  const std::size_t running = state.tasks.size();
  const std::uint64_t unlisted = state.waiting - state.pending.size();
  Answer remarks{.notes = files.notes, .losses = files.losses};
  add_growth(state, future.growth_per_million);
  if (future.growth_per_million > 0)
    remarks.notes.push_back("The growth of " + future.growth + " adds " +
                            counted(state.tasks.size() - running, "task") + ".");
  if (!files.workloads.empty()) {
    const AddedWorkloads added = add_workloads(state, files.workloads);
    remarks.notes.push_back(
        "The files add " + counted(added.tasks.size(), "task") +
        (added.replaced.empty() ? "."
                                : ", and replace " + with_separators(added.replaced.size()) + "."));
  }
  for (const WantedWorkload& workload : files.workloads) {
    remarks.names.push_back(workload.name);
    if (workload.refusal.empty()) continue;
    remarks.sentence +=
        " The workload " + workload.name + " is refused, as " + workload.refusal + ".";
  }
  if (!future.waiting) return remarks;
  if (unlisted > 0) {
    remarks.losses.push_back({.what = "waiting tasks that are too many to place",
                              .tasks = unlisted,
                              .errs = ImportLoss::Errs::Optimistic});
  }
  state.tasks.insert(state.tasks.end(), state.pending.begin(), state.pending.end());
  remarks.notes.push_back("The mix has room for " + counted(state.pending.size(), "waiting task") +
                          ".");
  return remarks;
}

AgentPicture picture_of_purchase(const ClusterState& state, const Purchase& found) {
  using enum AgentPicture::Fate;
  AgentPicture picture{.title = "How full the agents are, before and after"};
  for (std::size_t i = 0; i < found.agents.size(); ++i) {
    const Purchase::Agent& agent = found.agents[i];
    const std::string& group = state.scenario.cluster[agent.of_class].name;
    if (i < state.agents.size()) {
      picture.agents.push_back({agent.name, group,
                                fullness_of(state.agents[i].total, state.agents[i].free.scalars()),
                                agent.fullness, agent.chosen ? Stays : Goes});
    } else if (agent.chosen) {
      picture.agents.push_back({agent.name, group, 0, agent.fullness, Comes});
    }
  }
  return picture;
}

void write_purchase(JsonWriter& json, const PackedPlan& input, const Purchase& found) {
  input.write(json, found.exposed, found.held_back);
  json.key("agents").open_object();
  for (const Purchase::Agent& agent : found.agents) {
    if (agent.chosen) json.key(agent.name).text(input.state.scenario.cluster[agent.of_class].name);
  }
  json.close();
  json.key("tasks").open_array();
  for (const Move& move : found.moves) {
    json.open_object(JsonWriter::Shape::Flat);
    input.write_task(json, move.task);
    json.key("to").text(found.agents[move.to].name);
    json.close();
  }
  json.close();
}

// An agent stays if it is in the control plane, or if a mark forbids autoscalers to remove it.
Selection kept_in_purchase(const PackedPlan& input, Answer& remarks) {
  const ClusterState& state = input.state;
  Selection kept = input.kept;
  std::map<std::string, std::uint64_t> marks;
  const auto keep = [&](std::size_t agent, const std::string& mark) {
    if (mark.empty() || kept[agent]) return;
    kept[agent] = true;
    ++marks[mark];
  };
  for (std::size_t i = 0; i < state.agents.size(); ++i) {
    const AgentClass& agents = state.scenario.cluster[state.agents[i].of_class];
    if (is_control_plane(agents)) kept[i] = true;
    keep(i, autoscaler_mark(agents));
  }
  for (const ClusterState::Task& task : state.tasks) {
    const placement::Rules& rules = state.rules(state.shapes[task.shape].kind);
    if (task.agent != kNowhere && !rules.every_agent) keep(task.agent, rules.keeps_agent);
  }
  for (const auto& [mark, agents] : marks)
    remarks.notes.push_back("The mark " + mark + " keeps " + counted(agents, "agent") + ".");
  return kept;
}

void add_scheduler_to_purchase(const PackedPlan& input, const LikelyPurchase& likely,
                               const Purchase& best, bool grows, Answer& answer) {
  const ClusterState& state = input.state;
  describe_scheduler(state.scenario, likely.seeds, answer);
  if (likely.found.mix) answer.certainty += " The mix holds with each seed.";
  if (best.price < likely.found.price)
    answer.sentence +=
        " The best packing found costs " + monthly_text(best.price, state.scenario.currency) + ".";
  ConcernedTasks concerned(state);
  concerned.add(likely.found.moves);
  concerned.add_daemons();
  if (grows || !likely.found.mix || !input.domains.of_class.empty()) concerned.add_running();
  for (std::size_t i = 0; grows && i < state.tenants.size(); ++i)
    concerned.add_role(state.tenants[i].role);
  answer.import_losses = concerned.losses(false);
}

}  // namespace

RenderedAnswer buy_by_packing(const Question& question, PackedPlan& input,
                              const FutureTasks& future) {
  Answer remarks = add_future_tasks(future, input.state);
  const ClusterState& state = input.state;
  const Scenario& scenario = state.scenario;
  const Purchase::Options options{choice_of_classes(scenario), kept_in_purchase(input, remarks),
                                  input.domains, input.effort_percent};
  const Purchase best = Purchase::of(state, options);
  std::optional<LikelyPurchase> likely;
  if (const auto seeds = scheduler_seeds(input.source); seeds && best.mix)
    likely = LikelyPurchase::of(state, options, best, *seeds);
  const Purchase& found = likely ? likely->found : best;
  const BoughtMix bought{scenario, options.choice, found.mix, found.bound};
  Answer answer = bought.answer("holds the tasks");
  if (!found.mix) {
    answer.sentence += "; " + found.failure;
  } else if (!found.exposed.empty()) {
    answer.sentence += "; " + counted(found.exposed.size(), "task") +
                       " would have no place after the loss of their " + input.domains.noun;
  }
  answer.sentence += "." + remarks.sentence;
  answer.names = remarks.names;
  if (!found.too_small.empty()) answer.notes.push_back(found.too_small_text(scenario));
  answer.notes.insert(answer.notes.end(), remarks.notes.begin(), remarks.notes.end());
  if (std::ranges::count(options.kept, false) > 0) {
    answer.notes.emplace_back(likely ? "Agents that go are drained, whatever the budgets say. With "
                                       "--keep '*', agents are only added."
                                     : "Tasks can be placed again, whatever their budgets say. "
                                       "With --keep '*' they stay, and "
                                       "agents are only added.");
  }
  input.describe(answer, found.exposed, found.held_back, future.waiting);
  if (future.waiting) answer.losses.clear();  // They include tasks whose agent is missing.
  answer.losses.insert(answer.losses.end(), remarks.losses.begin(), remarks.losses.end());
  answer.certainty += bought.bound_text();
  if (likely) {
    add_scheduler_to_purchase(input, *likely, best, future.growth_per_million > 0, answer);
  } else if (found.mix) {
    answer.certainty += " A scheduler can pack less tightly; --growth leaves room for that.";
  }
  answer.agents = picture_of_purchase(state, found);
  return render_answer(question, std::move(answer), [&](JsonWriter& json) {
    json.key("method").text("packing");
    bought.write(json);
    if (likely) {
      json.key("best_packing").open_object();
      bought.write(json, *best.mix);
      json.close();
    }
    write_purchase(json, input, found);
  });
}

}  // namespace meseta::planning
