// This file answers `meseta plan buy` by packing the tasks of one cluster state onto agents.

#include "planning/answers/buy_answer.hpp"
#include "planning/answers/concerned_tasks.hpp"
#include "planning/answers/likely_answer.hpp"
#include "planning/moves/wanted_workloads.hpp"
#include "planning/search/agent_facts.hpp"
#include "planning/search/likely_purchase.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

// Adds the tasks in `future` to `state`. Returns a partial answer with the facts, notes and import
// losses that the caller must merge into the final answer.
Answer add_future_tasks(const FutureTasks& future, ClusterState& state) {
  const Manifests& files = future.files;
  const std::size_t running = state.tasks.size();
  const std::uint64_t unlisted = state.waiting - state.pending.size();
  Answer remarks{.notes = files.notes, .losses = files.losses};
  add_growth(state, future.growth.per_million);
  remarks.facts.push_back(
      {"Load",
       future.growth.load_text() + ": " + counted(state.tasks.size(), "running task") +
           (state.tasks.size() > running ? " (today " + with_separators(running) + ")." : ".")});
  if (state.waiting > 0 && !future.waiting) {
    remarks.facts.back().text +=
        " It does not include " + counted(state.waiting, "task") + " that cannot be placed today.";
  }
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
    remarks.losses.push_back(
        {.what = "waiting tasks beyond the number that can be placed in a plan",
         .tasks = unlisted,
         .error_direction = ImportLoss::ErrorDirection::Optimistic});
  }
  state.tasks.insert(state.tasks.end(), state.pending.begin(), state.pending.end());
  remarks.notes.push_back("The planned cluster has capacity for " +
                          counted(state.pending.size(), "waiting task") + ".");
  return remarks;
}

AgentPicture picture_of_purchase(const ClusterState& state, const Purchase& found) {
  using enum AgentPicture::Change;
  AgentPicture picture{.title = "How full the agents are, before and after"};
  for (std::size_t i = 0; i < found.agents.size(); ++i) {
    const Purchase::Agent& agent = found.agents[i];
    const std::string& group = state.scenario.cluster[agent.of_class].name;
    if (i < state.agents.size()) {
      picture.agents.push_back({agent.name, group,
                                fullness_of(state.agents[i].total, state.agents[i].free.scalars()),
                                agent.fullness, agent.chosen ? Kept : Removed});
    } else if (agent.chosen) {
      picture.agents.push_back({agent.name, group, 0, agent.fullness, Added});
    }
  }
  return picture;
}

void write_purchase(JsonWriter& json, const Offers& offers, const PackedPlan& input,
                    const Purchase& found) {
  input.write(json, found.exposed, found.held_back);
  json.key("agents").open_object();
  for (const Purchase::Agent& agent : found.agents) {
    if (agent.chosen) json.key(agent.name).text(offers.columns[offers.origin[agent.of_class]].name);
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

// Returns the agents that the purchase must keep, and adds notes about them to `remarks`. Besides
// the agents in `input.kept`, an agent is kept if it belongs to the control plane, if it is marked
// so that autoscalers must not remove it, or if it runs an instance that a service needs for
// `at_least`.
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
    remarks.notes.push_back("The marker " + mark + " prevents the removal of " +
                            counted(agents, "agent") + ".");
  std::vector<std::uint32_t> leaving;
  for (std::uint32_t agent = 0; agent < state.agents.size(); ++agent) {
    if (!kept[agent]) leaving.push_back(agent);
  }
  const std::vector<std::uint32_t> held = held_by_at_least(Arrangement(state), leaving);
  for (const std::uint32_t task : held) kept[state.tasks[task].agent] = true;
  if (!held.empty()) {
    remarks.notes.push_back("The agents that run " + counted(held.size(), "instance") +
                            " are kept, because a service with `instances: all` sets `at_least`.");
  }
  return kept;
}

// The result of the search for a purchase. `best` assumes the best packing of the tasks. For
// Kubernetes, `likely` is a purchase that is also enough when kube-scheduler places the tasks.
struct PackedPurchase {
  Purchase best;
  std::optional<LikelyPurchase> likely = {};

  [[nodiscard]] const Purchase& found() const { return likely ? likely->found : best; }
};

// Searches for the cheapest purchase without adding needless agents whose price is zero. The first
// search minimizes the price, so it may add any number of such agents. If it has added some, a
// second search minimizes their number, and may use the priced agents that the first search chose.
Purchase pack_without_waste(const ClusterState& state, const Purchase::Options& options) {
  Purchase first = Purchase::of(state, options);
  if (!first.mix) return first;
  Purchase::Options sparing = options;
  bool adds_free_agents = false;
  for (std::size_t i = 0; i < first.mix->size(); ++i) {
    const bool is_free = options.choice.prices[i] == 0;
    sparing.choice.prices[i] = is_free ? 1 : 0;
    if (!is_free) sparing.choice.range.most[i] = (*first.mix)[i];
    adds_free_agents |= is_free && (*first.mix)[i] > state.scenario.cluster[i].count;
  }
  if (!adds_free_agents) return first;
  Purchase second = Purchase::of(state, sparing);
  if (second.price >= sparing.choice.price_of(*first.mix) ||
      second.exposed.size() > first.exposed.size()) {
    return first;
  }
  second.price = options.choice.price_of(*second.mix);
  second.bound = std::min(first.bound, second.price);
  return second;
}

// Searches for a purchase that respects limits which several entries of `offers.columns` share,
// such as the free places of a rack. The search itself supports only one maximum per entry. So when
// a result exceeds a shared limit, the limit is divided among the entries and the search is
// repeated. Only the lower bound from the first search is valid for all possible purchases.
PackedPurchase pack_within_limits(const Offers& offers, const PackedPlan& input,
                                  const Selection& kept) {
  Purchase::Options options{offers.choice, kept, input.domains, input.effort_percent};
  for (std::optional<Int128> bound;;) {
    PackedPurchase packed{pack_without_waste(input.state, options)};
    bound = packed.best.bound = std::min(packed.best.bound, bound.value_or(kBeyondAllPrices));
    const auto exceeds_limit = [&] {
      const std::optional<Mix>& mix = packed.found().mix;
      return mix && offers.divide_exceeded_limit(*mix, options.choice.range);
    };
    if (exceeds_limit()) continue;
    if (const auto seeds = scheduler_seeds(input.source); seeds && packed.best.mix)
      packed.likely = LikelyPurchase::of(input.state, options, packed.best, *seeds);
    if (!exceeds_limit()) return packed;
  }
}

std::string packed_loss_text(const BoughtMix& bought) {
  const DomainRule& domains = bought.offers.domains;
  if (domains.of_class.empty()) return "No spare capacity is kept for a failure.";
  std::map<std::string, std::uint64_t> sizes;
  for (std::size_t i = 0; i < domains.of_class.size(); ++i) {
    if (!domains.of_class[i].empty()) sizes[domains.of_class[i]] += (*bought.mix)[i];
  }
  std::string text = "The tasks were packed again after the loss of each " + domains.noun + ".";
  if (sizes.empty()) return text;
  const auto largest = std::ranges::max_element(sizes, {}, [](auto& one) { return one.second; });
  return text + " The largest is " + bought.short_name(largest->first) + ", with " +
         counted(largest->second, "agent") + ".";
}

void add_scheduler_to_purchase(const PackedPlan& input, const PackedPurchase& packed,
                               const BoughtMix& bought, bool grows, Answer& answer) {
  const LikelyPurchase& likely = *packed.likely;
  const ClusterState& state = input.state;
  describe_scheduler(state.scenario, likely.seeds, answer);
  if (likely.found.mix) answer.certainty += " The tasks fit with every seed.";
  if (packed.best.price < likely.found.price)
    answer.certainty +=
        " The best packing found costs " + bought.cost_text(packed.best.price) + ".";
  ConcernedTasks concerned(state);
  concerned.add(likely.found.moves);
  concerned.add_daemons();
  if (grows || !likely.found.mix || !input.domains.of_class.empty()) concerned.add_running();
  for (std::size_t i = 0; grows && i < state.tenants.size(); ++i)
    concerned.add_role(state.tenants[i].role);
  answer.import_losses = concerned.losses(false);
}

}  // namespace

RenderedAnswer buy_by_packing(const Question& question, const Offers& offers, PackedPlan& input,
                              const FutureTasks& future) {
  Answer remarks = add_future_tasks(future, input.state);
  const ClusterState& state = input.state;
  const Scenario& scenario = state.scenario;
  const Selection kept = kept_in_purchase(input, remarks);
  const PackedPurchase packed = pack_within_limits(offers, input, kept);
  const std::optional<LikelyPurchase>& likely = packed.likely;
  const Purchase& found = packed.found();
  const BoughtMix bought{scenario, offers, found.mix, found.bound};
  Answer answer = bought.answer("holds the tasks");
  answer.facts.insert(answer.facts.begin(), remarks.facts.begin(), remarks.facts.end());
  if (found.mix) answer.facts.push_back({"Loss", packed_loss_text(bought)});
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
  if (std::ranges::count(kept, false) > 0) {
    answer.notes.emplace_back(likely
                                  ? "Agents to be removed are drained, regardless of disruption "
                                    "budgets. With --keep '*', agents are only added."
                                  : "Tasks may be moved, regardless of their disruption budgets. "
                                    "With --keep '*' they stay, and agents are only added.");
  }
  input.describe(answer, found.exposed, found.held_back, future.waiting);
  // describe() may have reported tasks with a missing agent as an import loss. That loss does not
  // apply here, because these tasks are among the waiting tasks that were placed.
  if (future.waiting) answer.losses.clear();
  answer.losses.insert(answer.losses.end(), remarks.losses.begin(), remarks.losses.end());
  if (found.mix && bought.proven()) {
    answer.certainty += " No cheaper purchase holds the tasks.";
  } else if (!bought.proven()) {
    answer.certainty += " The lower bound for the price is " + bought.cost_text(found.bound) + ".";
  }
  if (likely) {
    add_scheduler_to_purchase(input, packed, bought, future.growth.per_million > 0, answer);
  } else if (found.mix) {
    answer.certainty += " A real scheduler may pack less tightly; use --growth to allow for that.";
  }
  answer.agents = picture_of_purchase(state, found);
  return render_answer(question, std::move(answer), [&](JsonWriter& json) {
    json.key("method").text("packing");
    bought.write(json);
    if (likely) {
      json.key("best_packing").open_object();
      bought.write(json, *packed.best.mix);
      json.close();
    }
    write_purchase(json, offers, input, found);
  });
}

}  // namespace meseta::planning
