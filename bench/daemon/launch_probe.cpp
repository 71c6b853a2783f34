#include "bench/daemon/launch_probe.hpp"

#include "bench/daemon/idle_launcher.hpp"

namespace meseta::bench {

void LaunchProbe::fill(std::uint32_t agents, std::uint32_t tasks_on_each) {
  constexpr std::size_t kWaitingMax = 1'000;
  std::vector<double> ignored;
  while (offers_[Agents::Simulated].size() < agents) hear(ignored);
  for (std::uint32_t i = 0; i < agents; ++i) {
    launch(Agents::Simulated, std::string(IdleLauncher::kLasting) + ".", tasks_on_each);
    while (framework_.waiting() > kWaitingMax) hear(ignored);
  }
  while (framework_.waiting() > 0 || offers_[Agents::Simulated].size() < agents) hear(ignored);
}

void LaunchProbe::measure(Agents agents, Clock::duration span, std::vector<double>& latencies) {
  const std::chrono::milliseconds gap(agents == Agents::Real ? 19 : 5);
  const Clock::time_point end = Clock::now() + span;
  for (Clock::time_point next = Clock::now(); next < end; next = Clock::now() + gap) {
    while (Clock::now() < next || offers_[agents].empty()) hear(latencies);
    launch(agents, "short.", 1);
  }
  while (framework_.waiting() > 0) hear(latencies);
}

void LaunchProbe::launch(Agents agents, const std::string& prefix, std::uint32_t count) {
  framework_.launch(offers_[agents].front(), prefix, std::vector(count, Clock::now()));
  offers_[agents].pop_front();
}

void LaunchProbe::hear(std::vector<double>& latencies) {
  for (const Offer& offer : framework_.serve(latencies)) {
    if (offer.resources.scalars().get(KnownName::Disk).milli > 0) real_agents_.insert(offer.agent);
    if (offer.resources.cpus().milli < 1000) continue;
    offers_[real_agents_.contains(offer.agent) ? Agents::Real : Agents::Simulated].push_back(offer);
  }
}

}  // namespace meseta::bench
