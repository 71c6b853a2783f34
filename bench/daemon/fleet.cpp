#include "bench/daemon/fleet.hpp"

#include <sys/resource.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <deque>
#include <iostream>
#include <map>
#include <optional>
#include <set>
#include <variant>
#include <vector>

#include "api/client_task.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/machine.hpp"
#include "bench/daemon/child.hpp"
#include "bench/daemon/far_agents.hpp"
#include "bench/daemon/far_framework.hpp"
#include "bench/daemon/idle_launcher.hpp"
#include "engine/base/check.hpp"
#include "engine/event/messages.hpp"

namespace meseta::bench {

namespace {

constexpr std::uint32_t kProbeAgents = 50;
constexpr std::uint32_t kAgentsInProcess = 500;
constexpr std::size_t kProcessesReturning = 2;
constexpr std::size_t kStartingMax = 2'000;  // Tasks.

// The agents of the probe are known by their disk.
constexpr const char* kOfProbeAgent = "cpus:40;mem:65536;disk:1024";
constexpr const char* kOfOtherAgent =
    "cpus:256;mem:1048576;ports:[31000-32000];cpus(services):1000;mem(services):1000000";

class Fleet {
 public:
  Fleet(const FleetOptions& options, const HttpClient& masters, const std::deque<Child>& agents)
      : options_(options),
        agents_(agents),
        masters_(masters),
        others_(options.agents - std::min(options.agents, kProbeAgents)),
        payload_(
            api::describe({.name = "task", .command = "/bin/true", .cpus = 1, .mem = 256})->info) {}

  void fill() {
    while (frameworks_.size() < options_.frameworks)
      frameworks_.emplace_back(masters_, inbox_, "team-" + std::to_string(frameworks_.size()));
    for (std::uint64_t filled = 1; filled <= others_; ++filled) {
      while (unfilled_.empty() || starting_.size() > kStartingMax) hear();
      FarFramework* const framework = unfilled_.front().first;
      const Offer offer = unfilled_.front().second;
      unfilled_.pop_front();
      const std::uint64_t count = options_.tasks * filled / others_ - launched_;
      launch(*framework, offer, std::string(IdleLauncher::kLasting), count);
      tasks_of_[framework] += count;
    }
    while (!starting_.empty()) hear();
  }

  // It launches at its own pace, so a pause of the master counts for every launch that falls into
  // it.
  void probe(std::chrono::milliseconds span) {
    if (!probe_) probe_.emplace(masters_, inbox_, "probe");
    latencies_.clear();
    while (probe_offers_.empty()) hear();
    const Clock::time_point end = Clock::now() + span;
    for (Clock::time_point next = Clock::now(); next < end;
         next = Clock::now() + std::chrono::milliseconds(5)) {
      while (Clock::now() < next || probe_offers_.empty()) hear();
      launch(*probe_, probe_offers_.front(), "short", 1);
      probe_offers_.pop_front();
    }
    while (!starting_.empty()) hear();
    for (const double latency : latencies_) std::printf("%.3f ", latency);
  }

  void pause() const {
    for (std::size_t i = 1; i < agents_.size(); ++i) agents_[i].pause();
  }

  void await_offers() {
    offered_.clear();
    subscribed_.clear();
    returning_ = true;
    std::size_t resumed = 1;
    while (offered_.size() < others_ || subscribed_.size() < frameworks_.size()) {
      const std::size_t due = offered_.size() / kAgentsInProcess + kProcessesReturning;
      while (resumed <= due && resumed < agents_.size()) agents_[resumed++].resume();
      hear();
    }
  }

  void reconcile() {
    ends_ = 0;
    for (FarFramework& framework : frameworks_) {
      const std::size_t ends = ends_;
      reconciled_ = 0;
      framework.call(Reconcile());
      while (reconciled_ < tasks_of_[&framework] && ends_ == ends) hear();
    }
    std::printf("%zu", ends_);
  }

 private:
  using Clock = std::chrono::steady_clock;

  void launch(FarFramework& framework, const Offer& offer, const std::string& prefix,
              std::uint64_t count) {
    std::vector<Ref<TaskInfo>> tasks;
    while (tasks.size() < count) {
      const std::string name = prefix + "." + std::to_string(++launched_);
      starting_[name] = Clock::now();
      tasks.push_back(
          make_ref(TaskInfo{.name = Text(name), .agent = offer.agent, .payload = payload_}));
    }
    framework.call(launch_on({offer.id}, std::move(tasks), Duration{}));
  }

  void hear() {
    for (const auto& [framework, record] : inbox_.take()) {
      if (!record) {
        ++ends_;
        subscribed_.erase(framework);
        if (is_probe(framework)) probe_offers_.clear();
        framework->subscribe();
        continue;
      }
      const auto message = framework->read(*record);
      CHECK(!std::holds_alternative<FrameworkError>(message));
      if (std::holds_alternative<Subscribed>(message) && !is_probe(framework))
        subscribed_.insert(framework);
      if (const auto* const update = std::get_if<UpdateForward>(&message))
        note(*framework, update->status);
      if (const auto* const made = std::get_if<Offers>(&message)) {
        for (const Offer& offer : made->offers) note(*framework, offer);
      }
    }
  }

  void note(FarFramework& framework, const Offer& offer) {
    const bool for_probe = offer.resources.scalars().get(KnownName::Disk).milli > 0;
    if (for_probe) probe_agents_.insert(offer.agent);
    if (probe_agents_.contains(offer.agent) != is_probe(&framework))
      return framework.call(Decline{{offer.id}, days(1)});
    if (is_probe(&framework)) {
      if (offer.resources.cpus().milli >= 1'000) probe_offers_.push_back(offer);
    } else if (offered_.insert(offer.agent).second && !returning_) {
      unfilled_.emplace_back(&framework, offer);
    }
  }

  void note(FarFramework& framework, const StatusUpdate& status) {
    if (status.reason == StatusReason::Reconciliation) return void(++reconciled_);
    CHECK(!is_terminal(status.state) || status.state == TaskState::Finished);
    if (status.state == TaskState::Running) {
      using Milliseconds = std::chrono::duration<double, std::milli>;
      const auto task = starting_.extract(status.task.str());
      if (task) latencies_.push_back(Milliseconds(Clock::now() - task.mapped()).count());
    }
    framework.call(Ack{.agent = status.agent, .task = status.task, .uuid = status.uuid});
  }

  [[nodiscard]] bool is_probe(const FarFramework* framework) const {
    return probe_ && framework == &*probe_;
  }

  FleetOptions options_;
  const std::deque<Child>& agents_;  // The first process is that of the probe.
  HttpClient masters_;
  std::uint32_t others_;  // Agents that are not those of the probe.
  Text payload_;
  FarFramework::Inbox inbox_;
  std::deque<FarFramework> frameworks_;
  std::optional<FarFramework> probe_;
  std::set<FarFramework*> subscribed_;
  std::map<FarFramework*, std::uint64_t> tasks_of_;
  std::set<AgentId> probe_agents_;
  std::set<AgentId> offered_;
  std::deque<std::pair<FarFramework*, Offer>> unfilled_;
  std::deque<Offer> probe_offers_;
  std::map<std::string, Clock::time_point> starting_;
  std::vector<double> latencies_;  // In milliseconds.
  std::uint64_t launched_ = 0;
  std::uint64_t reconciled_ = 0;
  std::size_t ends_ = 0;  // The number of subscriptions that have ended.
  bool returning_ = false;
};

}  // namespace

void play_fleet(const FleetOptions& options) {
  raise_file_limit();
  const auto tls = Tls::load({.authorities = options.authority});
  const auto addresses = parse_addresses(options.masters);
  CHECK(tls && addresses);
  FarAgents part{.masters = *addresses, .caller = {.tls = *tls}, .report_use = false};
  std::deque<Child> agents;
  for (; part.first < options.agents; part.first += part.number) {
    const bool of_probe = part.first == 0;
    part.number = std::min(of_probe ? kProbeAgents : kAgentsInProcess, options.agents - part.first);
    part.resources = of_probe ? kOfProbeAgent : kOfOtherAgent;
    agents.emplace_back([&](const Child::Ready& ready) {
      run_agents(part, [&] {
        // They stand for other machines, and must leave the master a processor.
        if (!of_probe) ::setpriority(PRIO_PROCESS, 0, ::getpriority(PRIO_PROCESS, 0) + 8);
        ready(0);
      });
    });
  }
  const auto masters = HttpClient::create(options.masters, part.caller, {minutes(5), minutes(5)});
  CHECK(masters.has_value());
  Fleet fleet(options, *masters, agents);
  for (std::string word = "registered"; std::cin; std::cin >> word) {
    if (word == "fill") fleet.fill();
    if (word == "pause") fleet.pause();
    if (word == "return") fleet.await_offers();
    if (word == "reconcile") fleet.reconcile();
    if (int span = 0; word == "probe" && std::cin >> span)
      fleet.probe(std::chrono::milliseconds(span));
    std::printf("\n");
    std::fflush(stdout);
  }
}

}  // namespace meseta::bench
