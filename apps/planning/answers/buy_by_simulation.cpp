// This file answers `meseta plan buy` for a scenario with goals, by simulating candidate purchases.

#include <algorithm>
#include <array>
#include <numeric>
#include <string_view>

#include "engine/base/try.hpp"
#include "model/reader/full_detail.hpp"
#include "planning/answers/buy_answer.hpp"
#include "planning/answers/load_text.hpp"
#include "planning/answers/replay_answer.hpp"
#include "planning/questions/agent_loss.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/load_growth.hpp"
#include "planning/search/goal_mix_search.hpp"
#include "planning/trials/run_count.hpp"
#include "planning/trials/trial.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kCountedSitesMax = 6;

// SimulatedPurchase builds the answer from the simulation results of a finished search for a
// purchase.
struct SimulatedPurchase {
  using Case = MixTrials::Case;

  const Question& question;  // The question, with the load of its scenario increased by `--growth`.
  const MixTrials& trials;
  const GoalMixSearch::Found& found;
  BoughtMix bought;
  // The simulations of the chosen purchase with seeds that the search did not use. The search
  // favors a purchase that happens to do well with the search's own seeds, so only fresh seeds give
  // an unbiased estimate.
  const MixTrials& retrials;
  std::uint64_t seeds_needed = 0;
  // The runs of the present cluster with today's load, and without the loss of a failure domain.
  GoalRuns today = {};

  [[nodiscard]] const std::vector<Goal>& goals() const { return question.plan.goals; }
  [[nodiscard]] const Offers& offers() const { return bought.offers; }
  [[nodiscard]] const std::vector<Case>& cases() const {
    return trials.tried().at(*found.mix).cases;
  }

  // Returns the tried purchases that missed the goals and are cheaper than the chosen purchase,
  // with the most expensive first.
  [[nodiscard]] std::vector<const Mix*> rejected() const {
    const auto price = [&](const Mix* mix) { return offers().choice.price_of(*mix); };
    std::vector<const Mix*> mixes;
    for (const auto& [mix, tried] : trials.tried()) {
      if (tried.missed && (!found.mix || price(&mix) < price(&*found.mix))) mixes.push_back(&mix);
    }
    // Among purchases with the same price, the purchase whose busiest site gets the fewest new
    // agents comes first.
    std::ranges::stable_sort(mixes, {}, [&](const Mix* mix) {
      const Mix counts = offers().added_by_site(*mix);
      return std::pair(-price(mix), counts.empty() ? 0 : std::ranges::max(counts));
    });
    return mixes;
  }

  [[nodiscard]] std::string mix_text(const Mix& mix) const {
    const std::string sites = bought.sites_text(mix);
    return bought.change_text(mix) + (sites.empty() ? "" : " (" + sites + ")");
  }

  // Returns the number of new agents at each site, as in ` (4/4/2)`. Returns an empty string unless
  // there are 2 to kCountedSitesMax sites.
  [[nodiscard]] std::string site_counts_text(const Mix& mix) const {
    const Mix counts = offers().added_by_site(mix);
    if (!counts_sites()) return "";
    std::string text;
    for (const std::uint32_t count : counts)
      text += (text.empty() ? " (" : "/") + std::to_string(count);
    return text + ")";
  }
  [[nodiscard]] bool counts_sites() const {
    return offers().sites.size() > 1 && offers().sites.size() <= kCountedSitesMax;
  }

  [[nodiscard]] std::size_t most_missed_goal(const GoalRuns& runs) const {
    std::size_t worst = 0;
    for (std::size_t i = 1; i < goals().size(); ++i)
      worst = runs.met(i) < runs.met(worst) ? i : worst;
    return worst;
  }

  // Returns the value that was measured for the goal in the first run that missed the goal, or `-`
  // if no run missed it.
  [[nodiscard]] static std::string missing_value_text(const GoalRuns& runs, std::size_t goal) {
    for (const GoalRun& run : runs.all) {
      if (!run.goals[goal].met) return to_text(run.goals[goal].measure);
    }
    return "-";
  }

  // Returns a text that explains why the purchase `mix` was rejected.
  [[nodiscard]] std::string miss_text(const Mix& mix) const {
    const Case& one = trials.worst_case(mix);
    const GoalRuns& runs = one.runs;
    const std::size_t goal = most_missed_goal(runs);
    if (runs.met(goal) == runs.all.size()) return runs.violation_note();
    std::string when = " after the loss of " + bought.short_name(one.domain);
    if (one.domain.empty())
      when = bought.scenario.faults.empty() ? " without any loss" : " with the scenario's faults";
    const std::string reason = runs.miss_reason(goal);
    return "That fails" + when + " in " + runs.of_all(runs.all.size() - runs.good()) +
           " runs. It misses '" + goals()[goal].expr + "'" +
           (reason.empty() ? " with " + missing_value_text(runs, goal) : ", as " + reason) + ".";
  }

  [[nodiscard]] std::string loss_text() const {
    const DomainRule& domains = offers().domains;
    if (domains.of_class.empty()) {
      return bought.scenario.faults.empty()
                 ? "No loss was simulated, so no spare capacity is kept for a failure. Use "
                   "--failure-domain for that."
                 : "Only the scenario's faults were simulated, so a purchase may simply avoid the "
                   "class or domain that they name. Use --failure-domain to simulate the loss of "
                   "each domain in turn.";
    }
    std::string text =
        "The loss of each " + domains.noun + " was simulated in turn, " + AgentLoss().timing_text();
    if (trials.replaces_faults()) text += ", in place of the scenario's loss of a class or domain";
    if (!found.mix) return text + ". With --failure-domain none, no loss is simulated.";
    const Case& worst = trials.worst_case(*found.mix);
    if (worst.domain.empty()) return text + ". No loss was worse than the scenario itself.";
    return "The worst loss is " + bought.short_name(worst.domain) + ", with " +
           with_separators(worst.agents.size()) + " of " +
           counted(std::accumulate(found.mix->begin(), found.mix->end(), 0ULL), "agent") + ". " +
           text + ".";
  }

  // Returns a warning sentence if the reader could wrongly conclude that the purchase survives the
  // loss of any whole failure domain. Otherwise returns an empty string.
  [[nodiscard]] std::string caveat_of_headline() const {
    const DomainRule& domains = offers().domains;
    if (domains.of_class.empty())
      return bought.scenario.faults.empty() ? " No failure was simulated." : "";
    if (agents_without_domain() == 0) return "";
    return " Only single failures were simulated for " + counted(agents_without_domain(), "agent") +
           " without a " + domains.noun + ".";
  }

  [[nodiscard]] std::uint64_t agents_without_domain() const {
    const DomainRule& domains = offers().domains;
    std::uint64_t alone = 0;
    for (std::size_t i = 0; i < domains.of_class.size() && domains.kind != "agent"; ++i)
      alone += domains.of_class[i].empty() ? offers().columns[i].count : 0;
    return alone;
  }

  // Simulates the worst failure case of the purchase `mix` once more, and returns a sentence about
  // the work that this run left undone. Returns an empty string if all work was done.
  [[nodiscard]] std::string undone_work_text(const Mix& mix) const {
    const Case& worst = trials.worst_case(mix);
    // For the chosen purchase, repeat a run that met the goals. For a rejected purchase, repeat a
    // run that missed them.
    const std::uint64_t seed =
        std::ranges::find(worst.runs.all, found.mix == mix, &GoalRun::good)->seed;
    const RunPlan plan = trials.plan_of(mix, worst, seed);
    const std::string undone = undone_work(plan.scenario, run_trial(plan, seed).summary);
    if (undone.empty()) return "";
    return "With seed " + std::to_string(seed) +
           (worst.domain.empty() ? "" : " and the loss of " + bought.short_name(worst.domain)) +
           ", " + undone + ".";
  }

  // Returns a possible reason why even the largest purchase that was tried misses the goals, or an
  // empty string if no reason is known.
  [[nodiscard]] std::string cause_text(const Mix& largest) const {
    const Case& worst = trials.worst_case(largest);
    const Goal& goal = goals()[most_missed_goal(worst.runs)];
    const Duration to_notice = time_to_notice_loss(bought.scenario);
    const bool too_strict = (goal.path == "outage.longest" || goal.path == "outage.recovery") &&
                            Duration{goal.bound} <= to_notice;
    if (worst.domain.empty() || !too_strict) return undone_work_text(largest);
    return "The master needs up to " + to_text(to_notice) +
           " to notice a loss, however many agents there are.";
  }

  [[nodiscard]] std::string trust_text() const {
    const Case& worst = trials.worst_case(*found.mix);
    const Case& again = retrials.worst_case(*found.mix);
    const auto good = [](const Case& one) { return one.runs.of_all(one.runs.good()); };
    std::string text = (worst.domain.empty() ? "With this purchase, " : "After the worst loss, ") +
                       good(worst) + " seeds meet the goals, as do " + good(again) +
                       " new seeds that the search did not use. " + again.runs.confidence_text();
    if (again.runs.good() >= seeds_needed) return text;
    return text + " For a safer purchase, use more --seeds and --share 100%.";
  }

  // Returns a text that says whether a cheaper purchase might also meet the goals.
  [[nodiscard]] std::string bound_text() const {
    const Int128 price = found.mix ? offers().choice.price_of(*found.mix) : kBeyondAllPrices;
    const std::string which = found.mix ? "cheaper purchase" : "purchase";
    const std::string assumption =
        std::string("if more agents never hurt") +
        (offers().sites.size() > 1 ? " and an even spread over the domains is best" : "");
    if (found.bound >= price && rejected().empty()) return "No " + which + " is possible.";
    if (found.bound >= price) return "Every " + which + " was simulated, and misses the goals.";
    if (found.assumed_bound >= price) return "No " + which + " is enough, " + assumption + ".";
    std::string text = "A " + which + " may be enough. The search ended after " +
                       counted(trials.tried().size(), "purchase") + "; see --mixes-max.";
    if (!found.mix || found.assumed_bound <= found.bound) return text;
    return text + " It costs at least " + bought.cost_text(found.assumed_bound) + ", " +
           assumption + ".";
  }

  [[nodiscard]] Answer::Table goals_table() const {
    const Case& worst = trials.worst_case(*found.mix);
    Answer::Table table{.title = "Goals: the mean, and the seeds that meet them",
                        .rows = {{"goal", "today, no loss", "after the purchase"}}};
    std::vector<const GoalRuns*> columns{&today, &cases().back().runs};
    if (!worst.domain.empty()) {
      table.rows[0].push_back("and without " + bought.short_name(worst.domain));
      columns.push_back(&worst.runs);
    }
    for (std::size_t i = 0; i < goals().size(); ++i) {
      std::vector<std::string>& row = table.rows.emplace_back(1, goals()[i].expr);
      for (const GoalRuns* const runs : columns)
        row.push_back(runs->mean_text(i) + " (" + runs->of_all(runs->met(i)) + ")");
    }
    return table;
  }

  [[nodiscard]] Answer::Table losses_table() const {
    Answer::Table table{.title = "The purchase after each loss",
                        .rows = {{"lost " + offers().domains.noun, "agents", "good seeds"}}};
    for (const Goal& goal : goals()) table.rows[0].push_back(goal.expr);
    for (const Case& one : cases()) {
      if (one.domain.empty()) continue;
      table.add([&] {
        std::vector row{one.domain, with_separators(one.agents.size()),
                        one.runs.of_all(one.runs.good())};
        for (std::size_t i = 0; i < goals().size(); ++i) row.push_back(one.runs.value_text(i));
        return row;
      });
    }
    return table;
  }

  [[nodiscard]] Answer::Table rejected_table() const {
    Answer::Table table{.title = "Purchases that miss the goals",
                        .left = 3,
                        .rows = {{"purchase", "lost", "missed goal", "figure"}}};
    for (std::size_t s = 0; counts_sites() && s < offers().sites.size(); ++s) {
      table.rows[0][0] += (s == 0 ? " (" : "/") + bought.short_name(offers().sites[s].name) +
                          (s + 1 == offers().sites.size() ? ")" : "");
    }
    for (const Mix* const mix : rejected()) {
      table.add([&] {
        const Case& one = trials.worst_case(*mix);
        const std::size_t goal = most_missed_goal(one.runs);
        return std::vector{bought.change_text(*mix) + site_counts_text(*mix),
                           one.domain.empty() ? "-" : bought.short_name(one.domain),
                           goals()[goal].expr, missing_value_text(one.runs, goal)};
      });
    }
    return table;
  }

  void add_violation(const MixTrials& some, Answer& answer) const {
    for (const auto& [mix, tried] : some.tried()) {
      for (const Case& one : tried.cases) {
        if (answer.status == Violated || one.runs.violation_note().empty()) continue;
        answer.notes.push_back("If you " + mix_text(mix) + ": " + one.runs.violation_note());
        answer.status = Violated;
      }
    }
  }

  [[nodiscard]] Answer answer(const std::string& load) const {
    Answer result = bought.answer("meets the goals");
    const auto add_fact = [&](const char* label, const std::string& text) {
      if (!text.empty()) result.facts.push_back({label, text});
    };
    result.sentence += ".";
    result.facts.insert(result.facts.begin(), {"Load", load});
    add_fact("Loss", loss_text());
    if (const std::vector<const Mix*> misses = rejected(); !misses.empty()) {
      add_fact(found.mix ? "Next cheaper" : "Largest tried",
               "It is not enough to " + mix_text(*misses[0]) + ". " + miss_text(*misses[0]));
      if (!found.mix) add_fact("Cause", cause_text(*misses[0]));
    }
    result.certainty = bound_text();
    if (found.mix) {
      result.sentence += caveat_of_headline();
      const GoalRuns& again = retrials.worst_case(*found.mix).runs;
      if (again.good() < seeds_needed)
        result.sentence +=
            " A second test met the goals in only " + again.of_all(again.good()) + " runs.";
      const std::string undone = undone_work_text(*found.mix);
      if (!undone.empty())
        result.sentence += " Some work is left undone, but the goals allow that.";
      add_fact("Warning", undone);
      result.certainty = trust_text() + " " + result.certainty;
      result.summary = goals_table();
      result.tables.push_back(losses_table());
    }
    result.tables.push_back(rejected_table());
    const std::string lengthened = AgentLoss().lengthening_note(question.plan);
    if (!offers().domains.of_class.empty() && !lengthened.empty())
      result.notes.push_back(lengthened);
    add_violation(trials, result);
    add_violation(retrials, result);
    return result;
  }

  void write_case(JsonWriter& json, const char* key, const Case& one) const {
    one.domain.empty() ? json.key(key).null() : json.key(key).text(one.domain);
    one.runs.write(json, goals());
  }

  void write(JsonWriter& json) const {
    json.key("method").text("simulation");
    bought.write(json);
    json.key("failure_domain").text(offers().domains.kind);
    if (found.mix) {
      bought.write_bound(json.key("assumed_bound"), found.assumed_bound);
      write_case(json, "worst_domain", trials.worst_case(*found.mix));
      json.key("today").open_object();
      today.write(json, goals());
      json.close();
      json.key("other_seeds").open_object();
      write_case(json, "worst_domain", retrials.worst_case(*found.mix));
      json.close();
      json.key("domains").open_array();
      for (const Case& one : cases()) {
        json.open_object();
        json.key("agents").number(one.agents.size());
        write_case(json, "name", one);
        json.close();
      }
      json.close();
    }
    json.key("tried").open_array();
    for (const auto& [mix, tried] : trials.tried()) {
      json.open_object();
      bought.write(json, mix);
      json.key("confirmed").boolean(tried.confirmed);
      json.key("rejected").boolean(tried.missed.has_value());
      write_case(json, "worst_domain", trials.worst_case(mix));
      json.close();
    }
    json.close();
  }
};

// Returns the question with the present cluster, the increased load and the loss of the failure
// domain that is worst for the chosen purchase. This is the baseline with which the purchase is
// compared. Both have the same load and the same loss, so that only the effect of the purchase is
// compared with the error of a trace replay.
Question question_with_worst_loss(const SimulatedPurchase& purchase) {
  Question question = purchase.question;
  if (!purchase.found.mix) return question;
  const std::string& domain = purchase.trials.worst_case(*purchase.found.mix).domain;
  const Mix present = purchase.offers().present();
  for (const MixTrials::Case& one : purchase.trials.cases_of(present)) {
    if (one.domain == domain)
      question.plan = purchase.trials.plan_of(present, one, question.seeds.first);
  }
  return question;
}

}  // namespace

void use_placement_detail(RunPlan& plan) {
  const auto needs_no_messages = [](const Goal& goal) {
    constexpr std::array<std::string_view, 8> kGroups{
        "tasks.", "waiting.", "job", "utilization.", "gpu_", "outage.", "availability", "money."};
    return std::ranges::any_of(kGroups, [&](auto group) { return goal.path.starts_with(group); });
  };
  Scenario& scenario = plan.scenario;
  if (plan.detail_given || needs_full_detail(scenario) || limits_sessions(scenario.costs) ||
      !std::ranges::all_of(plan.goals, needs_no_messages)) {
    return;
  }
  scenario.detail = Scenario::Detail::Placement;
}

Result<RenderedAnswer> buy_by_simulation(const Question& question, const Offers& offers,
                                         const SimulatedBuyOptions& options) {
  Question grown = question;
  const auto parts = grow_load(grown.plan.scenario, options.growth.per_million);
  TRY(parts);
  const Scenario& scenario = grown.plan.scenario;
  const std::uint64_t seeds = question.seeds.count();
  const std::uint64_t needed = (options.share_per_million * seeds + 999'999) / 1'000'000;
  MixTrials trials(grown, offers, question.seeds, needed);
  MixTrials retrials(grown, offers, {question.seeds.first + seeds, question.seeds.last + seeds}, 0);
  const std::uint64_t guess = agent_count(scenario) * (10 + options.growth.per_million / 500'000);
  const auto guess_max =
      static_cast<std::uint32_t>(std::clamp<std::uint64_t>(guess, 1000, 1'000'000));
  const auto found = GoalMixSearch(offers, trials, {options.mixes_max, guess_max}).run();
  TRY(found);
  SimulatedPurchase purchase{grown,    trials, *found, {scenario, offers, found->mix, found->bound},
                             retrials, needed};
  if (found->mix) {
    TRY(retrials.confirm(*found->mix));
    if (question.shown) question.shown->name_step("today's cluster");
    auto runs = for_each_seed<GoalRun>(
        question, [&](std::uint64_t seed) { return GoalRun::of(question.plan, seed); });
    TRY(runs);
    purchase.today.all = *std::move(runs);
  }
  Answer answer = purchase.answer(grown_load_text(options.growth, *parts, scenario));
  if (!question.plan.detail_given && scenario.detail == Scenario::Detail::Placement) {
    answer.notes.emplace_back(
        "The runs use `detail: placement`, as no goal depends on messages. With --set detail=full "
        "they take longer.");
  }
  return render_with_replay(
      question_with_worst_loss(purchase), std::move(answer),
      found->mix ? &trials.worst_case(*found->mix).runs : nullptr,
      [&](JsonWriter& json) { purchase.write(json); },
      [&](const Question& stricter) {
        Question again = question;
        again.plan.goals = stricter.plan.goals;
        again.goals_lowered = stricter.goals_lowered;
        return buy_by_simulation(again, offers, options);
      });
}

}  // namespace meseta::planning
