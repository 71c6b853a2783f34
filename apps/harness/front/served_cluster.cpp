#include "harness/front/served_cluster.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <csignal>
#include <deque>
#include <mutex>
#include <utility>

#include "api/master_info.hpp"
#include "backends/linux/daemon/process/daemon_address.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_form.hpp"
#include "harness/front/agent_front.hpp"
#include "harness/front/leader_front.hpp"
#include "harness/front/master_announcer.hpp"
#include "harness/tasks/addresses.hpp"
#include "harness/tasks/simulated_tasks.hpp"

namespace meseta::harness {

namespace {

constexpr Duration kServedHeartbeat = seconds(1);
constexpr Duration kSignalPollInterval = milliseconds(100);
constexpr Duration kExitPollInterval = milliseconds(50);
constexpr Duration kTurnPauseMax = minutes(1);

// Returns the flag that the signal handler sets. We do not use a reactor's signal handling, because
// a reactor would lose a signal that arrives just before it is replaced.
std::atomic<bool>& stop_signaled() {
  static std::atomic<bool> signaled = false;
  return signaled;
}

DaemonOptions served_options(const Scenario& scenario, const ServedCluster::Options& options) {
  DaemonOptions daemon;
  daemon.ip = options.ip;
  daemon.cluster = scenario.name.empty() ? "simulated" : scenario.name + " (simulated)";
  daemon.flags = options.flags;
  daemon.heartbeat_interval = kServedHeartbeat;
  daemon.security.any_secret = true;
  daemon.security.sites = options.sites;
  daemon.v0.enabled = true;
  for (const std::string& role : scenario.policy.roles)
    daemon.roles.names.insert({Text(role), Text("*")});
  return daemon;
}

// Returns true if the text of the resources mentions `name`. The text is searched directly, because
// parse_resources() drops a resource whose amount is 0.
bool names_resource(const std::string& resources, const std::string& name) {
  if (resources.starts_with('[')) return resources.find('"' + name + '"') != std::string::npos;
  std::string entries = ";" + resources;
  std::erase(entries, ' ');
  return entries.find(";" + name + ":") != std::string::npos ||
         entries.find(";" + name + "(") != std::string::npos;
}

// Adds default `disk` and `ports` resources to the agents that have none. A real agent does the
// same, and frameworks depend on that.
Scenario with_agent_defaults(Scenario scenario) {
  struct Default {
    const char* name;
    const char* text;
    const char* json;
  };
  constexpr std::array<Default, 2> kDefaults{{
      {"disk", ";disk:102400", R"(,{"name":"disk","type":"SCALAR","scalar":{"value":102400}})"},
      {"ports", ";ports:[31000-32000]",
       R"(,{"name":"ports","type":"RANGES","ranges":{"range":[{"begin":31000,"end":32000}]}})"},
  }};
  for (AgentClass& agents : scenario.cluster) {
    for (const Default& usual : kDefaults) {
      std::string more = agents.resources;
      if (names_resource(more, usual.name)) continue;
      const bool json = more.starts_with('[');
      more.insert(json ? more.rfind(']') : more.size(), json ? usual.json : usual.text);
      if (parse_resources(more)) agents.resources = std::move(more);
    }
  }
  return scenario;
}

// With external.real_addresses, uses each agent's IP address as its hostname, because no other name
// resolves on every machine. Agents that have explicit names in the scenario keep them.
Scenario with_addresses_as_names(Scenario scenario) {
  if (!scenario.external.real_addresses) return scenario;
  std::uint32_t first = 0;
  for (AgentClass& agents : scenario.cluster) {
    const auto rename = [&](FaultSpec& fault) {
      const auto index = find_agent(agents, fault.agents);
      if (index && *index >= agents.agent_names.size())
        fault.agents = agent_address(first + *index);
    };
    for (FaultSpec& fault : scenario.faults) rename(fault);
    for (ExternalFault& fault : scenario.external.faults) rename(fault.cluster);
    for (auto index = static_cast<std::uint32_t>(agents.agent_names.size()); index < agents.count;
         ++index) {
      agents.agent_names.push_back(agent_address(first + index));
    }
    first += agents.count;
  }
  return scenario;
}

class FrontedWorld final : public ServedCluster {
 public:
  FrontedWorld(const Scenario& scenario, Options options)
      : options_(std::move(options)),
        daemon_(served_options(scenario, options_)),
        log_(options_.log_level),
        agent_port_([this] { wake_from_other_thread(); }),
        agent_port_number_(agent_port_.listen()),
        world_(scenario, real_,
               {.seed = options_.seed,
                .speed_milli = options_.speed_milli,
                .framework_observer = options_.framework_observer,
                .goals = options_.goals,
                .agent_port = agent_port_number_.value_or(0)}),
        faults_(world_, options_.framework_observer),
        ports_({.loop = world_.loop(), .clock = world_.clock(), .turn = {}}, options_.ip) {}

  [[nodiscard]] Result<void> open();

  [[nodiscard]] std::vector<std::uint16_t> ports() const override;
  [[nodiscard]] std::string zookeeper_error() const override {
    return announcer_ ? announcer_->last_error() : "";
  }
  [[nodiscard]] LiveWorld& world() override { return world_; }
  [[nodiscard]] ExternalFaults& faults() override { return faults_; }
  void run() override;
  void stop() override;
  void stop_on_signal() override;
  void after(Duration span, std::function<void()> work) override;
  void end_streams() override { faults_.end_streams(); }

 private:
  [[nodiscard]] Result<void> open_ports();
  [[nodiscard]] Result<void> move_leader();
  void add_front(const LiveWorld::Leader& leader);
  [[nodiscard]] MasterAnnouncer::Infos master_infos() const;
  void follow_masters();
  void follow(const LiveWorld::Leader& leader);
  [[nodiscard]] Duration turn();
  void wake();
  void wake_from_other_thread();
  void set_running(Reactor* reactor);
  void poll_signal();
  void poll_exits();

  Options options_;
  DaemonOptions daemon_;
  EventLog log_;
  RealClock real_{[](Time) {}};
  // Protects changes of running_, and reads of it in the thread of agent_port_.
  std::mutex running_mutex_;
  Reactor* running_ = nullptr;
  AgentPort agent_port_;
  Result<std::uint16_t> agent_port_number_;
  LiveWorld world_;
  std::unique_ptr<RealExecutors> executors_;
  std::unique_ptr<AgentFront> agents_;
  std::unique_ptr<SimulatedTasks> tasks_;
  ExternalFaults faults_;
  MasterPorts ports_;
  std::size_t shared_port_ = 0;  // The index of the leader's port, if the masters share a port.
  std::unique_ptr<MasterAnnouncer> announcer_;
  // For each port, whether it was open at the last announcement in ZooKeeper. It is cleared when
  // the leader changes, which forces a new announcement.
  std::vector<bool> announced_;
  RegistryEntries settings_;
  std::multimap<Time, std::function<void()>> timers_;
  // The last front owns the ports. The earlier fronts are retired, and are destroyed once their
  // reactor has stopped running.
  std::deque<std::unique_ptr<LeaderFront>> fronts_;
  bool stopped_ = false;
};

Result<void> FrontedWorld::open_ports() {
  TRY(agent_port_number_);
  const bool each = world_.scenario().external.real_addresses;
  TRY(ports_.add(options_.port, each));
  for (std::uint32_t more = 0; each && more + 1 < world_.scenario().policy.masters; ++more) {
    const std::uint32_t port = options_.second_port == 0 ? 0 : options_.second_port + more;
    TRY(ports_.add(static_cast<std::uint16_t>(port), each));
  }
  daemon_.port = ports_.number(0);
  if (!each) faults_.hooks().move_leader = [this] { return move_leader(); };
  return {};
}

Result<void> FrontedWorld::move_leader() {
  if (ports_.size() == 1) TRY(ports_.add(0, false));
  shared_port_ = 1 - shared_port_;
  return {};
}

Result<void> FrontedWorld::open() {
  TRY(open_ports());
  if (world_.scenario().external.real_executors) {
    CHECK(options_.starter != nullptr);
    executors_ = std::make_unique<RealExecutors>(
        RealExecutors::Options{world_, agent_port_, *agent_port_number_, *options_.starter});
    poll_exits();
  }
  agents_ = std::make_unique<AgentFront>(
      AgentFront::Options{world_, agent_port_, *agent_port_number_, executors_.get()});
  add_front({});
  world_.hooks().leader = [this](const LiveWorld::Leader& leader) { follow(leader); };
  world_.hooks().wake = [this] { wake(); };
  world_.assemble();
  auto tasks = SimulatedTasks::create(
      {world_.world(), world_.loop(), world_.launcher(), world_.externals(),
       [this](Transport& outer) -> Transport& { return world_.interpose(outer); },
       executors_.get()},
      options_.seed, options_.framework_observer);
  TRY(tasks);
  tasks_ = *std::move(tasks);
  follow_masters();
  agent_port_.start(sites_of(daemon_, daemon_.port, {}));
  if (!options_.zookeeper) return {};
  auto announcer = MasterAnnouncer::start(*options_.zookeeper, master_infos());
  TRY(announcer);
  announcer_ = *std::move(announcer);
  return {};
}

std::vector<std::uint16_t> FrontedWorld::ports() const {
  std::vector<std::uint16_t> all(ports_.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = ports_.number(i);
  return all;
}

void FrontedWorld::add_front(const LiveWorld::Leader& leader) {
  LeaderFront::Shared shared{.world = world_,
                             .faults = faults_,
                             .options = daemon_,
                             .log = log_,
                             .settings = settings_,
                             .ports = ports_,
                             .shared_port = shared_port_,
                             .announced = options_.zookeeper.has_value(),
                             .turn = [this] { return turn(); }};
  fronts_.push_back(std::make_unique<LeaderFront>(std::move(shared), leader));
  announced_.clear();
  const std::string pid = fronts_.back()->pid();
  if (!pid.empty()) agents_->set_master(pid.substr(pid.find('@') + 1));
}

MasterAnnouncer::Infos FrontedWorld::master_infos() const {
  MasterAnnouncer::Infos all;
  for (const api::MasterAddress& one : fronts_.back()->masters())
    all.push_back(api::master_info(one));
  return all;
}

void FrontedWorld::follow_masters() {
  fronts_.back()->follow_masters();
  if (!announcer_) return;
  std::vector<bool> open(ports_.size());
  for (std::size_t i = 0; i < open.size(); ++i) open[i] = ports_.is_open(i);
  if (std::exchange(announced_, open) != open) announcer_->announce(master_infos());
}

void FrontedWorld::follow(const LiveWorld::Leader& leader) {
  LeaderFront& before = *fronts_.back();
  if (before.serves(leader)) return before.follow_pause();
  before.retire();
  add_front(leader);
  if (running_ != nullptr && options_.on_leader) options_.on_leader(fronts_.back()->pid());
}

void FrontedWorld::set_running(Reactor* reactor) {
  const std::lock_guard lock(running_mutex_);
  running_ = reactor;
}

void FrontedWorld::run() {
  if (options_.on_leader) options_.on_leader(fronts_.back()->pid());
  if (!options_.awaits_framework) faults_.begin();
  while (!std::exchange(stopped_, false)) {
    while (fronts_.size() > 1) fronts_.pop_front();
    set_running(&fronts_.back()->reactor());
    wake();  // The previous reactor may have dropped a wake-up from the thread of agent_port_.
    running_->run();
    set_running(nullptr);
  }
}

Duration FrontedWorld::turn() {
  const Time now = real_.now();
  while (!stopped_ && !timers_.empty() && timers_.begin()->first <= now) {
    timers_.extract(timers_.begin()).mapped()();
  }
  if (stopped_) return kTurnPauseMax;
  agents_->serve();
  Time next = std::min(world_.turn(), now + kTurnPauseMax);
  follow_masters();
  if (!timers_.empty()) next = std::min(next, timers_.begin()->first);
  return next - real_.now();
}

void FrontedWorld::wake() {
  if (running_ != nullptr) running_->schedule_turn();
}

void FrontedWorld::wake_from_other_thread() {
  const std::lock_guard lock(running_mutex_);
  if (running_ != nullptr) running_->post([this] { wake(); });
}

void FrontedWorld::poll_exits() {
  executors_->poll_exits();
  after(kExitPollInterval, [this] { poll_exits(); });
}

void FrontedWorld::after(Duration span, std::function<void()> work) {
  timers_.emplace(real_.now() + span, std::move(work));
  wake();
}

void FrontedWorld::stop() {
  stopped_ = true;
  if (running_ != nullptr) running_->stop();
}

void FrontedWorld::stop_on_signal() {
  for (const int number : {SIGINT, SIGTERM}) {
    static_cast<void>(std::signal(number, [](int) { stop_signaled() = true; }));
  }
  poll_signal();
}

void FrontedWorld::poll_signal() {
  if (stop_signaled()) return stop();
  after(kSignalPollInterval, [this] { poll_signal(); });
}

}  // namespace

Result<std::unique_ptr<ServedCluster>> ServedCluster::start(const Scenario& scenario,
                                                            Options options) {
  auto cluster = std::make_unique<FrontedWorld>(
      with_addresses_as_names(with_agent_defaults(scenario)), std::move(options));
  TRY(cluster->open());
  return cluster;
}

}  // namespace meseta::harness
