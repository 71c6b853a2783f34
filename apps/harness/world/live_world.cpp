#include "harness/world/live_world.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "api/command.hpp"
#include "backends/sim/world_host.hpp"
#include "engine/base/try.hpp"
#include "harness/tasks/addresses.hpp"
#include "harness/world/live_faults.hpp"
#include "harness/world/live_transport.hpp"
#include "model/scenario/leadership.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::harness {

namespace {

// The simulation starts this far in the past, so that the agents have usually registered by the
// present time.
constexpr Duration kHeadStart = seconds(3);
constexpr Duration kLiveAssemblyMax = minutes(1);

// The next three durations are in real time.
constexpr Duration kTurnMax = milliseconds(5);
constexpr Duration kUpkeepInterval = seconds(1);
constexpr Duration kSleepMax = minutes(1);

constexpr unsigned kStepsPerClockRead = 32;
constexpr std::uint32_t kLiveFaultsMax = 10'000;
// The total number of completed tasks that all agents together remember.
constexpr std::uint32_t kCompletedTasksMax = 20'000;

// A component that holds its Master through a shared_ptr, so that others can still read the Master
// after its simulated process has ended.
struct SharedMaster final : Component {
  explicit SharedMaster(std::shared_ptr<Master> shared) : master(std::move(shared)) {}
  void handle(const Event& event, Time now, Outbox& out) override {
    master->handle(event, now, out);
  }
  void prefetch(const Event& event, int step) const override { master->prefetch(event, step); }

  std::shared_ptr<Master> master;
};

}  // namespace

class LiveWorld::Parts final : public WorldHost,
                               public Clock,
                               private Observer,
                               private Agenda::Doer {
 public:
  Parts(Scenario scenario, const Clock& real, const Options& options);

  [[nodiscard]] Time now() const override;
  void wake(Time /*at*/) override {}
  [[nodiscard]] Time local(NodeId /*node*/, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId /*node*/, Time local) const override { return local; }

 private:
  friend class LiveWorld;

  struct Election {
    Handled event;
    std::vector<Want> wants;
  };

  ProcessComponent make_master(std::uint32_t index) override;
  ProcessComponent make_agent(std::uint32_t index) override;
  void handled(const Handled& what, std::span<const Want> wants) override;
  void due(std::uint64_t what, std::uint32_t /*mark*/, Time /*now*/) override {
    timers_.extract(what).mapped()();
  }

  void attach() const { loop().attach(*transport_, store(), launcher()); }
  void notify_observers(const Handled& what, std::span<const Want> wants) const;
  bool advance(Time until);
  void follow_leader();
  void set_leader(Leader leader);
  void at(Time instant, std::function<void()> work);
  void start_scenario();
  void maintain(Time real);

  Scenario scenario_;
  const Clock& real_;
  Options options_;
  mutable Pace pace_;
  Census census_;
  planning::Progress progress_{false, 0};
  // Exactly one of `plain_` and `measured_` owns the world. They are declared first, because the
  // members below may hold message bodies that belong to the world's loop.
  std::unique_ptr<World> plain_;
  std::unique_ptr<planning::Simulation> measured_;

  std::unique_ptr<LiveTransport> border_;
  Transport* transport_ = nullptr;
  Hooks hooks_;
  std::vector<Observer*> observers_;  // The observers. forget() replaces an entry with null.
  std::vector<std::weak_ptr<Master>> masters_;
  Leader leader_;
  std::uint64_t terms_ = 0;
  // An Elected event that has not been passed to the observers yet.
  std::optional<Election> unreported_election_;
  Agenda::DoerId doer_ = 0;
  std::map<std::uint64_t, std::function<void()>> timers_;
  std::uint64_t timers_created_ = 0;
  std::optional<Time> begun_;
  // The faults that were injected before the scenario started.
  std::vector<FaultSpec> early_faults_;
  // The number of replace_leader() and heal_all() calls that have not taken effect yet.
  std::uint32_t changes_due_ = 0;
  bool between_turns_ = false;
  Time next_upkeep_;
  std::size_t violations_reported_ = 0;
};

LiveWorld::Parts::Parts(Scenario scenario, const Clock& real, const Options& options)
    : scenario_(std::move(scenario)),
      real_(real),
      options_(options),
      pace_(options.speed_milli),
      census_(framework_count(scenario_)),
      masters_(scenario_.policy.masters) {
  CHECK(kSpeedMilliMin <= options.speed_milli && options.speed_milli <= kSpeedMilliMax);
  scenario_.seed = options.seed;
  const Time start = real.now() - kHeadStart;
  if (options.goals == nullptr) {
    plain_ = std::make_unique<World>(
        scenario_, census_,
        WorldOptions{.seed = options.seed, .start = start, .observer = this, .host = this});
  } else {
    measured_ = std::make_unique<planning::Simulation>(
        scenario_,
        planning::Simulation::Options{
            .observer = this, .goals = *options.goals, .host = this, .start = start},
        progress_);
  }
  border_ = std::make_unique<LiveTransport>(loop(), *this, network(), pace_);
  transport_ = border_.get();
  attach();
  doer_ = agenda().enroll(*this);
}

// Returns the simulated time. Between turns, the clock advances with real time, so that external
// messages get current timestamps. It never advances past the next pending event, so that those
// messages do not wait behind a backlog.
Time LiveWorld::Parts::now() const {
  SimClock& clock = sim_clock();
  if (between_turns_ && next() > clock.now()) {
    clock.advance(std::clamp(pace_.due(real_.now(), next()), clock.now(), next()));
  }
  return clock.now();
}

ProcessComponent LiveWorld::Parts::make_master(std::uint32_t index) {
  MasterOptions options = world().cast().master();
  options.externals = border_.get();
  if (masters_.size() > 1) options.handover_grace = kSimulatedSessionTimeout;
  const auto master = std::make_shared<Master>(std::move(options));
  masters_[index] = master;
  return {.component = std::make_unique<SharedMaster>(master), .master = master.get()};
}

ProcessComponent LiveWorld::Parts::make_agent(std::uint32_t index) {
  AgentInfo info = *world().cast().agent(index);
  info.ip = Text(agent_address(index));
  info.port = Text(std::to_string(options_.agent_port));
  AgentOptions options{.info = make_ref(std::move(info)),
                       .executor_grace = api::grace_of,
                       .keeps_volumes = true,
                       .reports_times = true,
                       .externals = border_.get()};
  options.completed_tasks_max =
      std::clamp(kCompletedTasksMax / world().cast().count(Boot::Role::Agent), 1U,
                 options.completed_tasks_max);
  if (scenario_.external.real_executors) {
    options.executor_grace = nullptr;
    for (Duration* const wait :
         {&options.executor_registration_timeout, &options.executor_reregistration_timeout,
          &options.executor_shutdown_grace}) {
      *wait = border_->stretch(*wait);
    }
  }
  auto agent = std::make_unique<Agent>(std::move(options));
  const Agent* const view = agent.get();
  return {.component = std::move(agent), .agent = view};
}

void LiveWorld::Parts::handled(const Handled& what, std::span<const Want> wants) {
  if (!what.event.body.is<Elected>()) return notify_observers(what, wants);
  unreported_election_ = Election{what, {wants.begin(), wants.end()}};
}

void LiveWorld::Parts::notify_observers(const Handled& what, std::span<const Want> wants) const {
  for (Observer* const observer : observers_) {
    if (observer != nullptr) observer->handled(what, wants);
  }
}

bool LiveWorld::Parts::advance(Time until) {
  if (!step(until)) return false;
  follow_leader();
  if (unreported_election_) {
    notify_observers(unreported_election_->event, unreported_election_->wants);
    unreported_election_.reset();
  }
  return true;
}

void LiveWorld::Parts::set_leader(Leader leader) {
  // Keep the old master alive during the hook, because the owner may still read it while releasing
  // it.
  const Leader old = std::exchange(leader_, std::move(leader));
  if (hooks_.leader) hooks_.leader(leader_);
}

// Updates leader_ and calls the hook on a change. A master that has lost the election no longer
// counts as the leader, even if it does not know that yet.
void LiveWorld::Parts::follow_leader() {
  const Master* master = world().leader();
  if (master != nullptr && (!master->leading() || master->epoch() != election().epoch()))
    master = nullptr;
  if (leader_.master && leader_.master.get() != master) set_leader({});
  if (master == nullptr) return;
  if (!leader_.master) {
    const std::uint32_t index = processes().leading_master().value_or(0);
    set_leader({masters_[index].lock(), election().leader(), index, ++terms_});
  }
  // The masters have the lowest Place numbers, so a master's index is also its Place.
  const bool paused =
      faults() != nullptr && faults()->troubles().at({leader_.index}, Trouble::Pause);
  if (std::exchange(leader_.paused, paused) != paused && hooks_.leader) hooks_.leader(leader_);
}

void LiveWorld::Parts::at(Time instant, std::function<void()> work) {
  timers_.emplace(++timers_created_, std::move(work));
  agenda().add(doer_, std::max(instant, world().now()), timers_created_);
  if (between_turns_ && hooks_.wake) hooks_.wake();
}

void LiveWorld::Parts::start_scenario() {
  begin_run();
  if (options_.framework_observer != nullptr) {
    faults()->plan().set_listener([this](const Fault& fault, bool begins) {
      report_fault(*options_.framework_observer, world().cast(), fault, begins);
    });
  }
  for (const FaultSpec& fault : std::exchange(early_faults_, {})) add_fault(fault);
  if (!measured_) return;
  for (const Duration time : measured_->begin()) {
    at(world().start() + time - Duration{1}, [this, time] { measured_->snapshot_totals(time); });
  }
}

void LiveWorld::Parts::maintain(Time real) {
  next_upkeep_ = real + kUpkeepInterval;
  inspect();
  store().compact_registry(world().now() - Duration{fault_kind(Trouble::RestoreRegistry).size_max});
  if (const auto speed = pace_.take_lag(real); speed && hooks_.on_lag) hooks_.on_lag(*speed);
  if (!hooks_.on_violation) return;
  const std::vector<std::string> found = world().violations();
  while (violations_reported_ < found.size()) hooks_.on_violation(found[violations_reported_++]);
}

LiveWorld::LiveWorld(const Scenario& scenario, const Clock& real, const Options& options)
    : parts_(std::make_unique<Parts>(scenario, real, options)) {}

LiveWorld::~LiveWorld() = default;

Transport& LiveWorld::interpose(Transport& outer) {
  Transport* const inner = std::exchange(parts_->transport_, &outer);
  parts_->attach();
  return *inner;
}

void LiveWorld::observe(Observer& observer) {
  std::erase(parts_->observers_, nullptr);
  parts_->observers_.push_back(&observer);
}

void LiveWorld::forget(Observer& observer) {
  std::ranges::replace(parts_->observers_, &observer, nullptr);
}

void LiveWorld::assemble() {
  Parts& p = *parts_;
  const Time latest = world().now() + kLiveAssemblyMax;
  p.boot_cluster();
  const auto complete = [&] {
    return leader().master && leader().master->agents_reached() == world().agents_up();
  };
  while (!complete() && p.advance(latest)) {
  }
  const Time present = std::max(p.real_.now(), world().now());
  while (p.advance(present)) {
  }
  p.sim_clock().advance(present);
  p.pace_.start(p.real_.now(), present);
  p.between_turns_ = true;
}

void LiveWorld::begin() {
  if (parts_->begun_) return;
  parts_->at(parts_->begun_.emplace(now()), [this] { parts_->start_scenario(); });
}

Time LiveWorld::turn() {
  Parts& p = *parts_;
  const Time real = p.real_.now();
  // A hook has called turn() during another turn, so do nothing.
  if (!std::exchange(p.between_turns_, false)) return real;
  const Time until = std::max(world().now(), p.pace_.due(real, std::max(world().now(), p.next())));
  for (unsigned steps = 1; p.advance(until); ++steps) {
    if (steps % kStepsPerClockRead == 0 && p.real_.now() - real >= kTurnMax) break;
  }
  if (real >= p.next_upkeep_) p.maintain(real);
  p.between_turns_ = true;
  return std::min(p.pace_.real_time_of(p.next()), real + kSleepMax);
}

void LiveWorld::after(Duration span, std::function<void()> work) {
  parts_->at(now() + std::min(span, Pace::kSpanMax), std::move(work));
}

Result<void> LiveWorld::inject(const FaultSpec& fault) {
  Parts& p = *parts_;
  TRY(check_injection(fault, scenario(), p.topology()));
  if (faults_pending() + (p.faults() == nullptr ? 0 : world().faults().active()) >=
      kLiveFaultsMax) {
    return refuse("too many faults are active or planned; wait until some have healed");
  }
  if (p.faults() == nullptr) {
    p.early_faults_.push_back(fault);
    return {};
  }
  after({}, [] {});  // This empty timer advances the clock to the present and requests a turn.
  p.add_fault(fault);
  return {};
}

void LiveWorld::replace_leader() {
  ++parts_->changes_due_;
  after({}, [this] {
    --parts_->changes_due_;
    if (leader().master) parts_->election().step_down(leader().node);
  });
}

void LiveWorld::heal_all() {
  parts_->early_faults_.clear();
  ++parts_->changes_due_;
  after({}, [this] {
    --parts_->changes_due_;
    if (Faults* const faults = parts_->faults()) faults->plan().heal_all(now());
  });
}

std::uint32_t LiveWorld::faults_pending() const {
  if (parts_->faults() != nullptr) return world().faults().pending();
  return static_cast<std::uint32_t>(scenario().faults.size() + parts_->early_faults_.size());
}

bool LiveWorld::has_recovered() const {
  const Master* const master = leader().master.get();
  if (master == nullptr || parts_->changes_due_ > 0) return false;
  if (parts_->faults() != nullptr && world().faults().active() > 0) return false;
  std::uint32_t up = 0;
  for (std::uint32_t i = 0; i < world().cast().count(Boot::Role::Agent); ++i) {
    const Agent* const agent = world().agent(i);
    if (agent == nullptr || master->registry().gone(agent->id())) continue;
    if (!agent->registered()) return false;
    ++up;
  }
  // Compare the counts, because an agent that has registered under a new id may still be known
  // under its old id.
  return master->agents_awaited() == 0 && master->agents_known() == up &&
         master->agents_reached() == up;
}

planning::RunOutcome LiveWorld::outcome() {
  CHECK(parts_->measured_ && parts_->faults() != nullptr);
  static_cast<void>(now());
  return parts_->measured_->interim_outcome();
}

LiveWorld::Hooks& LiveWorld::hooks() { return parts_->hooks_; }
std::optional<Time> LiveWorld::begun() const { return parts_->begun_; }
Time LiveWorld::now() const { return parts_->now(); }
std::int64_t LiveWorld::speed_milli() const { return parts_->pace_.speed_milli(); }
Duration LiveWorld::to_simulated(Duration real) const { return parts_->pace_.to_simulated(real); }
Duration LiveWorld::to_real(Duration simulated) const { return parts_->pace_.to_real(simulated); }
Duration LiveWorld::total_lag() const { return parts_->pace_.total_lag(); }
const LiveWorld::Leader& LiveWorld::leader() const { return parts_->leader_; }
NodeId LiveWorld::agent_node(std::uint32_t index) const {
  return parts_->processes().seat(Boot::Role::Agent, index).node;
}
SessionRouter& LiveWorld::router() { return parts_->border_->router(); }
Loop& LiveWorld::loop() { return parts_->loop(); }
const Clock& LiveWorld::clock() const { return *parts_; }
bool LiveWorld::is_external(FrameworkId framework) const {
  return parts_->border_->contains(framework);
}
const ExternalFrameworks& LiveWorld::externals() const { return *parts_->border_; }
std::vector<std::string> LiveWorld::violations() const { return world().violations(); }
const Scenario& LiveWorld::scenario() const { return parts_->scenario_; }
const World& LiveWorld::world() const { return parts_->world(); }
SimLauncher& LiveWorld::launcher() { return parts_->launcher(); }

}  // namespace meseta::harness
