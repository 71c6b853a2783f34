#include "bench/daemon/launch_probe.hpp"

#include <cstdio>

#include "bench/daemon/idle_launcher.hpp"
#include "engine/base/check.hpp"

namespace meseta::bench {

void LaunchProbe::fill(std::uint32_t agents, std::uint32_t tasks_on_each) {
  constexpr std::size_t kWaitingMax = 1'000;
  std::vector<double> ignored;
  while (offers_[Agents::Simulated].size() < agents) hear(ignored);
  for (std::uint32_t i = 0; i < agents; ++i) {
    launch(Agents::Simulated, std::string(IdleLauncher::kLasting), tasks_on_each);
    while (waiting_.size() > kWaitingMax) hear(ignored);
  }
  while (!waiting_.empty() || offers_[Agents::Simulated].size() < agents) hear(ignored);
}

void LaunchProbe::measure(Agents agents, Clock::duration span, std::vector<double>& latencies) {
  const std::chrono::milliseconds gap(agents == Agents::Real ? 19 : 5);
  const Clock::time_point end = Clock::now() + span;
  for (Clock::time_point next = Clock::now(); next < end; next = Clock::now() + gap) {
    while (Clock::now() < next || offers_[agents].empty()) hear(latencies);
    launch(agents, "short.", 1);
  }
  while (!waiting_.empty()) hear(latencies);
}

void LaunchProbe::launch(Agents agents, const std::string& prefix, std::uint32_t count) {
  std::vector<api::ClientTask> tasks;
  for (std::uint32_t i = 0; i < count; ++i) {
    tasks.push_back(
        {.name = prefix + std::to_string(++launched_), .command = "/bin/true", .cpus = 1});
    waiting_.emplace(tasks.back().name, Clock::now());
  }
  subscription_.call(api::launch_call(subscription_.framework(), offers_[agents].front(), tasks,
                                      subscription_.encoding()));
  subscription_.flush();
  offers_[agents].pop_front();
}

void LaunchProbe::hear(std::vector<double>& latencies) {
  auto sockets = subscription_.sockets();
  poll(sockets.data(), sockets.size(), 1);
  for (const api::ClientEvent& event : subscription_.hear()) {
    for (const api::ClientOffer& offer : event.offers) {
      if (offer.resources.scalars().get(KnownName::Disk).milli > 0)
        real_agents_.insert(offer.agent);
      if (offer.resources.cpus().milli == 0) continue;
      offers_[real_agents_.contains(offer.agent) ? Agents::Real : Agents::Simulated].push_back(
          offer);
    }
    if (event.type != "UPDATE") continue;
    const api::ClientStatus& status = event.status;
    const bool failed = status.terminal() && status.state != "TASK_FINISHED";
    if (failed) std::fprintf(stderr, "%s: %s\n", status.state.c_str(), status.message.c_str());
    CHECK(!failed);
    if (const auto launch = waiting_.find(status.task);
        launch != waiting_.end() && status.state == "TASK_RUNNING") {
      latencies.push_back(
          std::chrono::duration<double, std::milli>(Clock::now() - launch->second).count());
      waiting_.erase(launch);
    }
    subscription_.call(
        api::acknowledge_call(subscription_.framework(), status, subscription_.encoding()));
  }
  subscription_.flush();
}

}  // namespace meseta::bench
