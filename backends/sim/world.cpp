#include "backends/sim/world.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "backends/sim/checkers/availability_checker.hpp"
#include "backends/sim/checkers/claim_checker.hpp"
#include "backends/sim/checkers/health_checker.hpp"
#include "backends/sim/checkers/leadership_checker.hpp"
#include "backends/sim/checkers/route_checker.hpp"
#include "backends/sim/checkers/volume_checker.hpp"
#include "backends/sim/direct/direct_simulation.hpp"
#include "backends/sim/master_totals.hpp"
#include "backends/sim/sim_handover.hpp"
#include "backends/sim/sim_jobs.hpp"
#include "backends/sim/sim_transfers.hpp"
#include "backends/sim/world_host.hpp"
#include "engine/base/check.hpp"
#include "model/components/job_terms.hpp"
#include "model/components/route_news.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/simulated_team.hpp"
#include "model/components/volume_use.hpp"
#include "model/scenario/leadership.hpp"

namespace meseta {

namespace {

// Returns the message costs for SimNetwork. With `detail: placement` most messages bypass the
// inboxes, so the limit per session cannot be enforced and is turned off.
CostSpec costs_of_network(const Scenario& scenario) {
  CostSpec costs = scenario.costs;
  if (scenario.detail == Scenario::Detail::Placement) costs.inbox_per_session_max = costs.inbox_max;
  return costs;
}

constexpr Site kOffset{"clock.offset"};
constexpr Site kDrift{"clock.drift"};

constexpr std::uint64_t kTurnsPerProgress = 1U << 10U;
constexpr Duration kAssemblyMax = minutes(1);

// A call of look() walks over all tasks of the leader. To bound its share of the run time, the next
// call waits for this number of turns per task.
constexpr std::uint64_t kTurnsPerTaskSeen = 16;
constexpr std::uint64_t kTurnsPerInspectionMin = 100;

// Returns the options with a start time late enough that no process's local time is negative, even
// with the largest clock offset.
World::Options with_safe_start(World::Options options, const Scenario& scenario) {
  options.start = std::max(options.start, Time{} + scenario.network.clock_offset_max);
  return options;
}

// A hosted world runs without end, so the disk of every agent would grow up to the compaction
// threshold. Such a world therefore uses a lower threshold.
SimStore::Options store_options(const World::Options& options) {
  return options.host == nullptr ? SimStore::Options{} : SimStore::Options{.compacted_min = 8};
}

std::uint32_t processes_of(const ScenarioComponents& cast) {
  return cast.count(Boot::Role::Master) + cast.count(Boot::Role::Agent) +
         cast.count(Boot::Role::Scheduler);
}

bool has_custom_policy(const FrameworkSpec& framework) {
  return !framework.policy.empty() && !framework.runs_services();
}

void add_new(std::vector<FrameworkId>& ids, FrameworkId id) {
  const bool known = std::find(ids.begin(), ids.end(), id) != ids.end();
  if (id.valid() && !known) ids.push_back(id);
}

}  // namespace

World::World(const Scenario& scenario, Census& census, Options options)
    : scenario_(scenario),
      census_(census),
      options_(with_safe_start(std::move(options), scenario)),
      choices_(options_.seed),
      cast_(scenario, options_.seed, census),
      clock_(options_.start),
      network_(loop_, clock_, agenda_, choices_, scenario.network, costs_of_network(scenario)),
      store_(loop_, clock_, agenda_, choices_, network_.links(), store_options(options_)),
      checkers_(cast_, Place{cast_.count(Boot::Role::Master)}, options_.start),
      launcher_(loop_, clock_, agenda_, choices_, {.total = Usage::amounts_of(cast_.total())}),
      election_(loop_, clock_, agenda_, choices_, store_, network_.links(),
                {.masters = scenario.policy.masters,
                 .lease = kSimulatedSessionTimeout,
                 .news = scenario.network.latency,
                 .cluster = options_.host != nullptr ? kSimulatedCluster : cluster_of(scenario)}),
      failover_(options_.failover),
      stuck_(scenario),
      series_(options_.start, options_.look_interval) {
  if (scenario.detail == Scenario::Detail::Placement) {
    CHECK(!options_.thorough && options_.host == nullptr);
    cast_.disable_reconciliation();
    direct_ = std::make_shared<DirectSimulation>(
        DirectSimulation::Parts{scenario, cast_, census, loop_, clock_, network_, launcher_.usage(),
                                checkers_},
        choices_);
    const ProcessControl& control = *this;
    for (std::uint32_t i = 0; i < cast_.count(Boot::Role::Scheduler); ++i) {
      const JobMode way = job_mode_of(scenario, cast_.spec(i));
      if (way == JobMode::Tasks) continue;
      const SimJobs::Options jobs{.framework = i,
                                  .joins = options_.joins_tasks && !has_rules(scenario),
                                  .alone = way == JobMode::Blocks};
      jobs_.push_back(std::make_shared<SimJobs>(jobs, *this, control, clock_, launcher_, checkers_,
                                                census_, network_.master_costs()));
      census_.host_jobs(i, jobs_.back());
    }
  }
  loop_.attach(direct_ ? static_cast<Transport&>(*direct_) : network_, store_, launcher_);
  if (options_.thorough) {
    checkers_.watch(loop_.dispatcher(), clock_, scenario, options_.observer);
  } else {
    loop_.dispatcher().observe(options_.observer);
  }
  if (keeps_volumes(scenario) || options_.host != nullptr) {
    volumes_ = std::make_shared<SimVolumes>(loop_, clock_, agenda_, choices_);
    loop_.attach_volumes(*volumes_);
    checkers_.own(std::make_unique<VolumeChecker>(*volumes_));
  }
  launcher_.watch(&checkers_);
  cast_.on_violation([this](std::uint32_t framework, const std::string& what) {
    checkers_.violated(now(), process(Boot::Role::Scheduler, framework).node, what);
  });
  if (options_.checker != nullptr) checkers_.add(*options_.checker);
  loop_.watch_queue(options_.queues);
  agenda_.watch_queue(options_.queues);
  store_.on_step_down([this](NodeId node) { election_.step_down(node); });
  rate_limited_ = network_.inboxes().used() && scenario.policy.rate_limits != RateLimits{};
  if (rate_limited_) network_.inboxes().ask(*this);

  processes_.resize(processes_of(cast_));

  if (options_.host != nullptr) {
    options_.host->adopt(*this);
    return;
  }
  boot_cluster();
  if (!options_.assembled) begin();
}

void World::boot_cluster() {
  for (const Boot::Role role : {Boot::Role::Master, Boot::Role::Agent}) {
    for (std::uint32_t index = 0; index < cast_.count(role); ++index) boot(role, index);
  }
}

World::~World() = default;

void World::assemble() {
  if (faults_) return;
  const Time latest = clock_.now() + kAssemblyMax;
  const auto complete = [this] {
    const Master* const leading = leader();
    return leading != nullptr && leading->agents().size() == agents_up_;
  };
  while (!complete() && turn(latest)) {
  }
  begin_now();
}

void World::begin_now() {
  options_.start = clock_.now();
  series_ = Series(options_.start, options_.look_interval);
  begin();
}

void World::begin() {
  // The masters' costs begin only here, because assembling the cluster is not part of the run and
  // should cost no time.
  network_.master_costs().begin(scenario_.costs, cast_.count(Boot::Role::Agent));
  if (direct_) direct_->begin();
  if (scenario_.duration) stop_at_ = options_.start + *scenario_.duration;
  for (std::uint32_t i = 0; i < cast_.count(Boot::Role::Scheduler); ++i) {
    boot(Boot::Role::Scheduler, i);
  }
  ProcessControl& control = *this;
  faults_ = std::make_unique<Faults>(Faults::World{control, cast_, loop_, clock_, agenda_, network_,
                                                   store_, launcher_, election_, checkers_},
                                     scenario_, options_.start);
  if (volumes_) volumes_->set_troubles(faults_->troubles());
  if (options_.thorough && AvailabilityChecker::applies_to(scenario_)) {
    checkers_.own(std::make_unique<AvailabilityChecker>(*this, faults_->troubles()));
  }
  if (options_.thorough && cast_.services_index())
    checkers_.own(std::make_unique<HealthChecker>(*this));
  if (options_.thorough && std::ranges::any_of(scenario_.frameworks, has_custom_policy)) {
    checkers_.own(std::make_unique<ClaimChecker>(*this));
  }
  if (moves_data(scenario_)) {
    auto transfers = std::make_unique<SimTransfers>(*this, control, *volumes_, agenda_, choices_,
                                                    faults_->troubles());
    launcher_.refuse_if(std::bind_front(&SimTransfers::refuses, transfers.get()));
    checkers_.own(std::move(transfers));
  }
  if (simulates_routes(scenario_)) {
    routers_ = std::make_shared<SimRouters>(*this, control, agenda_, choices_, network_,
                                            faults_->troubles());
    if (options_.thorough) checkers_.own(std::make_unique<RouteChecker>(*this, *routers_));
  }
  if (!has_leader_failover(scenario_)) return;
  std::function<void()> check;
  if (options_.thorough) {
    auto checker =
        std::make_unique<LeadershipChecker>(*this, network_.links(), faults_->troubles());
    check = [rules = checker.get()] { rules->check(); };
    checkers_.own(std::move(checker));
  }
  handover_ = std::make_shared<SimHandover>(*this, agenda_, election_, network_.links(),
                                            faults_->troubles(), std::move(check));
}

Place World::place(Boot::Role role, std::uint32_t index) const {
  CHECK(index < cast_.count(role));
  std::uint32_t before = 0;
  if (role != Boot::Role::Master) before += cast_.count(Boot::Role::Master);
  if (role == Boot::Role::Scheduler) before += cast_.count(Boot::Role::Agent);
  return {before + index};
}

World::Process& World::process(Boot::Role role, std::uint32_t index) {
  return processes_[place(role, index).value];
}

const World::Process& World::process(Boot::Role role, std::uint32_t index) const {
  return processes_[place(role, index).value];
}

Skew World::skew(Boot::Role role, std::uint32_t index) const {
  const NetworkSpec& network = scenario_.network;
  const Place where = place(role, index);
  const Duration most = network.clock_offset_max;
  const Duration drift{std::int64_t{network.clock_drift_ppm_max} * 1'000};
  const Skew skew{choices_.between(-most, most, kOffset, where.value, 0),
                  choices_.between(-drift, drift, kDrift, where.value, 0).ns};
  return faults_ ? skew_with(faults_->troubles(), where, skew, clock_.now()) : skew;
}

ProcessControl::Seat World::seat(Boot::Role role, std::uint32_t index) const {
  return {place(role, index), process(role, index).node};
}

void World::boot(Boot::Role role, std::uint32_t index) {
  Process& booted = process(role, index);
  if (booted.node.valid()) return;
  const Place where = place(role, index);
  const Time now = clock_.now();
  WorldHost* const host = options_.host;
  booted.actor = host != nullptr ? host->create(role, index) : cast_.create(role, index);
  booted.node = loop_.add(*booted.actor.component);
  booted.last = booted.node;
  clock_.set_skew(booted.node, skew(role, index));
  network_.join(booted.node, where);
  if (direct_) direct_->join(booted.node, where, role, index, *booted.actor.component);
  if (role == Boot::Role::Master) {
    network_.master_costs().join(index, booted.node);
    store_.join_master(booted.node, where);
  } else {
    store_.join(booted.node, where, role == Boot::Role::Agent ? compact_checkpoint : nullptr);
  }
  loop_.post(booted.node, Boot{role, index, booted.incarnations++, store_.records(where)}, now);
  if (role == Boot::Role::Master) {
    election_.join(booted.node, where);
  } else {
    election_.follow(booted.node, where);
  }
  if (role == Boot::Role::Agent) {
    launcher_.join(booted.node, where);
    if (volumes_) volumes_->join(booted.node, where);
    ++agents_up_;
  }
}

void World::vanish(Boot::Role role, std::uint32_t index) {
  Process& gone = process(role, index);
  if (!gone.last.valid()) return;
  network_.vanish(gone.last);
  if (role == Boot::Role::Agent) launcher_.vanish(gone.last);
  if (direct_) direct_->vanish(gone.last);
  for (const std::shared_ptr<SimJobs>& jobs : jobs_) jobs->vanish(gone.last);
  clean_up_process(role, gone);
}

void World::end(Boot::Role role, std::uint32_t index) {
  Process& gone = process(role, index);
  if (!gone.node.valid()) return;
  network_.leave(gone.node);
  if (role == Boot::Role::Agent) launcher_.leave(gone.node);
  clean_up_process(role, gone);
}

void World::pause(Boot::Role role, std::span<const std::uint32_t> indices) {
  for (const std::uint32_t index : indices) loop_.pause(process(role, index).node);
  network_.links_changed();
  election_.links_changed();
}

void World::resume(Boot::Role role, std::span<const std::uint32_t> indices) {
  for (const std::uint32_t index : indices) loop_.resume(process(role, index).node);
  network_.links_changed();
  election_.links_changed();
}

void World::reformat(Boot::Role role, std::uint32_t index) {
  store_.reformat(place(role, index));
  if (volumes_) volumes_->reformat(place(role, index));
  SimulatedTeam* const team = SimulatedTeam::of(cast());
  if (team != nullptr && role == Boot::Role::Agent)
    team->note_erased(cast().agent(index)->hostname.str());
}

// Does the cleanup that is common to all ways in which a process can end. Does nothing if the
// process has already ended.
void World::clean_up_process(Boot::Role role, Process& gone) {
  if (!gone.node.valid()) return;
  const NodeId node = std::exchange(gone.node, {});
  store_.leave(node);
  if (role == Boot::Role::Master) {
    election_.leave(node);
  } else {
    election_.unfollow(node);
  }
  if (role == Boot::Role::Agent) --agents_up_;
  loop_.remove(node);
  if (gone.actor.master != nullptr) {
    if (gone.actor.master->leading()) failover_.begin(clock_.now());
    add(past_stats_, gone.actor.master->stats());
  }
  if (gone.actor.driver != nullptr) add_new(gone.frameworks, gone.actor.driver->id());
  gone.actor = {};
}

std::optional<std::uint32_t> World::leading_master() const {
  const NodeId leader = election_.leader();
  if (!leader.valid()) return std::nullopt;
  // The masters are the first entries of processes_.
  const std::span masters(processes_.data(), cast_.count(Boot::Role::Master));
  const auto leading = std::find_if(masters.begin(), masters.end(),
                                    [leader](const Process& one) { return one.node == leader; });
  if (leading == masters.end()) return std::nullopt;
  return static_cast<std::uint32_t>(leading - masters.begin());
}

// Runs the next agenda entry, event or step of the direct simulation. Returns false if nothing is
// due up to `until`. Within one instant, the steps of the direct simulation run last.
bool World::turn(Time until) {
  const Time step = direct_ ? direct_->next() : kTimeMax;
  if (step > until || step >= agenda_.next() || step >= loop_.next()) {
    return drive(clock_, agenda_, loop_, until);
  }
  clock_.advance(step);
  direct_->step();
  return true;
}

void World::run_until(Time until) {
  assemble();
  while (!ended_ && !stopped_) {
    const Time bound = std::min(until, stop_at_);
    if (turn(std::min(bound, series_.next()))) {
      after_turn();
    } else if (series_.next() > bound) {
      clock_.advance(std::max(clock_.now(), bound));
      if (bound == stop_at_) finish();
      return;
    } else if (bound == kTimeMax && agenda_.next() == kTimeMax && loop_.next() == kTimeMax &&
               (!direct_ || direct_->next() == kTimeMax)) {
      stuck_.look_last(census_.stuck());
      return finish();  // Nothing is left to wait for.
    } else {
      clock_.advance(series_.next());
      series_.add(point());
      if (turns_ >= next_inspection_) inspect();
    }
  }
}

void World::run() { run_until(kTimeMax); }

bool World::lets_through(NodeId node, SessionId session, Time now) const {
  for (std::uint32_t i = 0; i < cast_.count(Boot::Role::Master); ++i) {
    const Process& asked = process(Boot::Role::Master, i);
    if (asked.node == node) {
      return !asked.actor.master->holds_back(session, clock_.local(node, now));
    }
  }
  return true;
}

// Charges the leader for handling a call that it has just taken from a rate-limit queue. When that
// call passed through the inbox, only reading it was charged.
void World::charge_calls() {
  const Master* const leading = leader();
  if (leading == nullptr) return;
  const std::uint64_t taken = leading->stats().calls_taken;
  const NodeId node = election_.leader();
  if (charged_ == node && calls_charged_ != taken) {
    network_.inboxes().charge(node, leading->call_taken(), clock_.now());
  }
  charged_ = node;
  calls_charged_ = taken;
}

void World::after_turn() {
  if (rate_limited_) charge_calls();
  if (cast_.has_job_chains()) {
    for (const std::uint32_t framework : cast_.take_frameworks_to_wake()) {
      const NodeId node = process(Boot::Role::Scheduler, framework).node;
      if (node.valid()) loop_.post(node, SimCast::wake_alarm(), clock_.now());
    }
  }
  if (failover_.active()) {
    failover_.look(
        leader(), cast_.count(Boot::Role::Scheduler),
        [this](std::uint32_t index) { return scheduler(index); }, clock_.now());
  }
  series_.see(launcher_.usage().running(), census_.total().pending);
  if (stop_at_ == kTimeMax) {
    stuck_.look(census_.stuck() && faults_->plan().pending() == 0, clock_.now());
    // During the first instant the frameworks have not submitted their tasks yet.
    if ((census_.over() && clock_.now() > options_.start) || stuck_.stuck()) {
      end_ = clock_.now();
      stop_at_ = end_ + options_.linger;
    }
  }
  if (++turns_ % kTurnsPerProgress == 0 && options_.progress) {
    options_.progress(clock_.now(), loop_.dispatcher().events());
  }
}

void World::finish() {
  ended_ = true;
  if (direct_) direct_->catch_up();
  if (scenario_.duration || stop_at_ == kTimeMax) end_ = clock_.now();
  series_.close(point());
  inspect();
}

void World::inspect() {
  const Sight seen = snapshot();
  checkers_.look(seen);
  const Master* const leading = leader();
  std::uint64_t walked = seen.frameworks.size() + (leading == nullptr ? 0 : leading->tasks());
  // With the direct simulation, the leader has no record of most tasks, so the cost of an
  // inspection depends on the number of agents.
  if (direct_) walked += agents_up_;
  next_inspection_ = turns_ + std::max(kTurnsPerInspectionMin, kTurnsPerTaskSeen * walked);
}

Sight World::snapshot() const {
  Sight seen{.now = clock_.now(), .leader = {}, .counts = census_.total(), .frameworks = {}};
  if (faults_) seen.calm_since = faults().calm_since();
  const Master* const leading = leader();
  if (leading != nullptr && leading->leading()) {
    seen.leader = sight_of(election_.leader(), *leading);
  }
  for (std::uint32_t i = 0; i < cast_.count(Boot::Role::Scheduler); ++i) {
    const NodeId node = process(Boot::Role::Scheduler, i).last;
    seen.frameworks.push_back({node, framework_ids(i), census_.of(i)});
  }
  for (std::uint32_t i = 0; options_.thorough && i < cast_.count(Boot::Role::Agent); ++i) {
    if (agent(i) == nullptr) continue;
    seen.agents.push_back({process(Boot::Role::Agent, i).node, agent(i)->tasks()});
  }
  return seen;
}

Point World::point() const {
  const Census::Counts& counts = census_.total();
  return {.at = clock_.now(),
          .held = launcher_.usage().held(),
          .running = launcher_.usage().running(),
          .pending = counts.pending,
          .finished = counts.finished,
          .lost = counts.lost,
          .agents_up = agents_up_,
          .faults = faults().active()};
}

const Master* World::master(std::uint32_t index) const {
  return process(Boot::Role::Master, index).actor.master;
}

const Agent* World::agent(std::uint32_t index) const {
  return process(Boot::Role::Agent, index).actor.agent;
}

const Driver* World::scheduler(std::uint32_t index) const {
  return process(Boot::Role::Scheduler, index).actor.driver;
}

FrameworkId World::framework_id(std::uint32_t index) const {
  const Process& of = process(Boot::Role::Scheduler, index);
  if (of.actor.driver != nullptr) return of.actor.driver->id();
  return of.frameworks.empty() ? FrameworkId{} : of.frameworks.back();
}

std::vector<FrameworkId> World::framework_ids(std::uint32_t index) const {
  const Process& of = process(Boot::Role::Scheduler, index);
  std::vector<FrameworkId> ids = of.frameworks;
  if (of.actor.driver != nullptr) add_new(ids, of.actor.driver->id());
  return ids;
}

const Master* World::leader() const {
  const auto index = leading_master();
  return index ? master(*index) : nullptr;
}

MasterStats World::master_stats() const {
  MasterStats sum = past_stats_;
  for (const Process& living : processes_) {
    if (living.actor.master != nullptr) add(sum, living.actor.master->stats());
  }
  if (const Master* const leading = leader()) sum.tasks = leading->stats().tasks;
  return sum;
}

}  // namespace meseta
