#include "planning/run/simulation.hpp"

#include <memory>
#include <utility>

#include "backends/sim/check/views.hpp"
#include "engine/base/int128.hpp"
#include "engine/resources/text_form.hpp"
#include "planning/money/money_watch.hpp"
#include "planning/run/cost_warning.hpp"
#include "planning/run/record_watch.hpp"
#include "planning/run/recorded_figures.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

namespace {

// Returns the number of GPU cards of each agent, in the scenario's order. Returns an empty list if
// no agent has a card.
std::vector<std::uint32_t> cards_by_agent(const Scenario& scenario) {
  std::vector<std::uint32_t> cards;
  bool any = false;
  for (const AgentClass& agents : scenario.cluster) {
    const auto resources = parse_resources(agents.resources);
    CHECK(resources.has_value());
    const auto each = static_cast<std::uint32_t>(resources->gpus().milli / 1000);
    any = any || (each > 0 && agents.count > 0);
    cards.insert(cards.end(), agents.count, each);
  }
  return any ? cards : std::vector<std::uint32_t>{};
}

std::unique_ptr<CardWatch> card_watch(const Scenario& scenario) {
  const std::vector<std::uint32_t> cards = cards_by_agent(scenario);
  return cards.empty() ? nullptr : std::make_unique<CardWatch>(kSimulationStart, cards);
}

}  // namespace

Simulation::Simulation(const Scenario& scenario, const Options& options, Progress& progress)
    : scenario_(scenario),
      observer_(options.observer),
      recorder_(options.recorder),
      parts_(options.goals, goal_subjects(scenario)),
      goals_(options.goals.size()),
      tally_(framework_count(scenario)),
      cards_(card_watch(scenario)),
      victims_(scenario.policy.preemption.enabled ? std::make_unique<VictimWatch>(tally_)
                                                  : nullptr),
      world_(scenario, tally_, this->options(progress, options)),
      withheld_(world_, tally_) {
  if (!options.lists_all_waits) tally_.list_few_placed_waits();
  if (options.all_checks) {
    views_ = std::make_unique<Views>();
    world_.add_checker(*views_);
  }
  if (cards_) cards_->use_clock_of(world_);
  if (cards_ && is_placement_only()) world_.add_checker(*cards_);
  const bool withholds = !scenario.policy.quotas.empty() || !scenario.policy.teams.empty() ||
                         !scenario.policy.max_offer.empty();
  if (withholds) world_.add_checker(withheld_);
  if (!victims_) return;
  world_.add_checker(*victims_);
  tally_.set_victim_watch(*victims_);
}

Simulation::~Simulation() = default;

std::vector<Duration> Simulation::begin() {
  if (cards_) cards_->start_at(world_.start());
  if (recorder_ != nullptr) {
    tally_.tell(*recorder_);
    record_ = std::make_unique<RecordWatch>(*recorder_, world_, tally_,
                                            cards_ ? &cards_->book() : nullptr, victims_.get());
    world_.add_checker(*record_);
  }
  if (has_prices(scenario_)) {
    money_ = std::make_unique<MoneyWatch>(world_, tally_);
    world_.add_checker(*money_);
  }
  outages_.emplace(scenario_, tally_, world_.start(), &world_.cast());
  world_.add_checker(*outages_);
  if (world_.cast().services_index()) {
    world_.add_checker(services_.emplace(scenario_, tally_, world_.start()));
  }
  std::vector<Duration> times = parts_.times();
  if (!times.empty()) {
    tally_.record(parts_, [this] { return world_.end() - world_.start(); });
  }
  return times;
}

void Simulation::snapshot_totals(Duration time) {
  parts_.note(time, [this](auto framework) { return totals(framework); });
}

void Simulation::run() {
  world_.assemble();
  for (const Duration time : begin()) {
    // Stop one nanosecond early, so that events at exactly `time` count for the goal's time window
    // that begins then.
    world_.run_until(world_.start() + time - Duration{1});
    if (world_.over()) break;
    snapshot_totals(time);
  }
  world_.run();
}

GoalParts::Totals Simulation::totals(std::optional<std::uint32_t> framework) const {
  const Usage& usage = world_.usage();
  const Time now = world_.end();
  const std::int64_t past = (now - world_.start()).ns;
  GoalParts::Totals totals;
  const auto add = [&totals](const Outage& outage) {
    totals.missing += outage.missing_ns;
    totals.wanted += outage.wanted_ns;
    totals.wanted_unknown = totals.wanted_unknown || outage.wanted_unknown;
    totals.instances += outage.instances;
  };
  if (framework >= world_.cast().count(Boot::Role::Scheduler)) {
    add(services_->outage_of(goal_subjects(scenario_)[*framework], now));
    return totals;
  }
  if (victims_) totals.preemptions = victims_->counted(framework);
  if (framework) {
    const FrameworkId id = world_.framework_id(*framework);
    totals.tasks = task_counts(tally_.of(*framework));
    totals.tasks.running = usage.running(id);
    totals.used[Usage::Cpus] = usage.share_integral(id, now);
    totals.capacity[Usage::Cpus] = Int128{Usage::kShareUnits} * past;
  } else {
    totals.tasks = task_counts(tally_.total());
    totals.tasks.running = usage.running();
    totals.used = usage.integrals(now);
    for (std::size_t i = 0; i < Usage::kNames; ++i) {
      totals.capacity[i] = Int128{usage.total()[i]} * past;
    }
  }
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Scheduler); ++i) {
    if (framework.value_or(i) != i) continue;
    add(services_ && services_->framework() == i ? services_->outage(now) : outages_->of(i, now));
  }
  return totals;
}

World::Options Simulation::options(Progress& progress, const Options& given) {
  World::Options options{.seed = scenario_.seed,
                         .start = given.start,
                         .assembled = true,
                         .checker = given.checker,
                         .thorough = given.all_checks,
                         .host = given.host};
  options.joins_tasks =
      recorder_ == nullptr && given.checker == nullptr && !cards_ && !has_prices(scenario_);
  // An observer costs a function call for every event, so install one only if it is needed.
  options.observer = observer_;
  if (cards_ && !is_placement_only()) {
    options.observer = observer_ == nullptr ? cards_.get() : static_cast<Observer*>(this);
  }
  if (recorder_ != nullptr || victims_) options.observer = this;
  options.failover = [this](bool begins) {
    if (begins) {
      failing_over_.emplace();
    } else {
      failover_wall_ = failing_over_->elapsed();
    }
  };
  options.progress = [this, &progress](Time now, std::uint64_t events) {
    show_progress(progress, now, events);
  };
  return options;
}

void Simulation::handled(const Handled& what, std::span<const Want> wants) {
  if (cards_ && !is_placement_only()) cards_->handled(what, wants);
  if (victims_) victims_->observe(what.event, world_.now());
  if (victims_ && is_placement_only()) {
    // With `detail: placement`, the arrival of a kill message is not an event, so look at the
    // messages when they are sent.
    for (const Want& want : wants) victims_->observe({want.body, want.session, {}}, world_.now());
  }
  if (observer_ != nullptr) observer_->handled(what, wants);
  if (!record_) return;
  record_->see(what, wants);
  if (recorder_->failed()) stop();
}

void Simulation::show_progress(Progress& progress, Time now, std::uint64_t events) const {
  if (!progress.due()) return;
  const Census::Counts& counts = tally_.total();
  progress.show({.simulated = now - kSimulationStart,
                 .duration = scenario_.duration,
                 .events = events,
                 .tasks_ended = counts.ended(),
                 .tasks = counts.submitted,
                 .tasks_launched = counts.ended() + counts.running,
                 .offers = world_.master_stats().offers_made});
}

// Marks in the summary the frameworks that the master removed while their process was down. Such a
// framework never learns of its removal, so the leader's state is checked instead.
void Simulation::add_removals(Summary& summary) const {
  const Master* const leader = world_.leader();
  if (leader == nullptr || !leader->leading()) return;
  for (std::uint32_t i = 0; i < summary.frameworks_detail.size(); ++i) {
    std::string& removed = summary.frameworks_detail[i].removed;
    const FrameworkId id = world_.framework_id(i);
    const bool down = world_.scheduler(i) == nullptr;
    if (!removed.empty() || !down || !id.valid()) continue;
    if (leader->frameworks().find(id) == kNoSlot) {
      removed = kTimedOut;
    }
  }
}

void Simulation::add_violations(Summary& summary) const {
  summary.violations = world_.violations();
  if (const std::string disagreement = views_ ? views_->disagreement(world_) : "";
      !disagreement.empty()) {
    summary.violations.push_back("at the end: " + disagreement);
  }
  add_removals(summary);
  summary.stuck = world_.stuck();
}

void Simulation::add_outages(Summary& summary) const {
  for (std::uint32_t i = 0; i < summary.frameworks_detail.size(); ++i) {
    const bool has_services = services_ && services_->framework() == i;
    const Outage outage =
        has_services ? services_->outage(world_.end()) : outages_->of(i, world_.end());
    summary.frameworks_detail[i].outage = outage;
    summary.outage = summary.outage + outage;
  }
  if (services_) summary.services = services_->summaries(world_.cast().services(), world_.end());
}

void Simulation::add_warnings(Summary& summary) const {
  if (const services::State* const state = world_.cast().services()) {
    for (const services::Service& job : state->services) {
      if (!job.terms.job || job.stage != services::Service::Stage::Stopped) continue;
      summary.warnings.push_back("the latest run of " + job.name + " has failed: " + job.failure);
    }
  }
  const std::string warning = cost_warning(scenario_, summary, world_.master_load());
  if (!warning.empty()) summary.warnings.push_back(warning);
  // A job of a trace runs for at most ten years. If a job starts within ten years of the clock's
  // limit, its end time can overflow.
  if (world_.end() > kTimeMax - days(3'660)) {
    summary.warnings.emplace_back(
        "the simulated clock ends after 292 years, and this run came so close that its results "
        "can be wrong; use more agents, less work or a `duration`");
  }
}

void Simulation::add_failover(Summary& summary) const {
  const Failover& failover = world_.failover();
  if (failover.began < failover.ended && failover.ended < kTimeMax) {
    summary.failover = {.happened = true,
                        .wall = failover_wall_,
                        .simulated = failover.ended - failover.began,
                        .reregistered = failover.reregistered,
                        .reconciled = failover.reconciled};
  }
}

RunOutcome Simulation::outcome() {
  EndedRun run{.backend = "sim",
               .scenario = scenario_,
               .cast = world_.cast(),
               .loop = world_.loop(),
               .usage = world_.usage(),
               .series = world_.series(),
               .master = world_.master_stats(),
               .frameworks = {},
               .begin = world_.start(),
               .end = world_.end(),
               .now = world_.now()};
  for (std::uint32_t i = 0; i < world_.cast().count(Boot::Role::Scheduler); ++i) {
    run.frameworks.push_back(world_.framework_id(i));
  }
  RunOutcome outcome = outcome_of(run, tally_);
  add_violations(outcome.summary);
  add_outages(outcome.summary);
  add_warnings(outcome.summary);
  if (victims_) victims_->fill(outcome.summary, world_.usage().total());
  if (cards_) outcome.summary.gpu = cards_->use(world_.now());
  add_failover(outcome.summary);
  if (outcome.summary.recorded.jobs > 0) outcome.recorded = recorded_by_framework(run, tally_);
  if (money_) outcome.summary.money = money_->close(world_.end());
  if (recorder_ != nullptr) recorder_->finish(world_.end());
  parts_.finish(world_.end() - world_.start(),
                [this](auto framework) { return totals(framework); });
  outcome.goals.reserve(goals_);
  for (std::size_t i = 0; i < goals_; ++i) outcome.goals.push_back(parts_.result(i));
  return outcome;
}

RunOutcome Simulation::interim_outcome() {
  CHECK(recorder_ == nullptr);
  // outcome() closes the open waits in tally_ and the open time windows in parts_, so both are
  // saved and restored.
  Tally tally = tally_;
  GoalParts parts = parts_;
  RunOutcome interim = outcome();
  tally_ = std::move(tally);
  parts_ = std::move(parts);
  return interim;
}

ReplayCast::ReplayCast(const Scenario& scenario)
    : census_(framework_count(scenario)), components_(scenario, scenario.seed, census_) {}

}  // namespace meseta::planning
