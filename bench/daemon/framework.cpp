#include "bench/daemon/framework.hpp"

#include <algorithm>
#include <cstdio>

#include "engine/base/check.hpp"

namespace meseta::bench {

Framework::Framework(std::uint16_t port, Options options)
    : subscription_(port, options.encoding), options_(std::move(options)) {}

Framework::Result Framework::run() {
  while (ended_.size() < options_.tasks) {
    auto sockets = subscription_.sockets();
    const bool awaits_arrival = !offers_.empty() && launched_ < options_.tasks;
    poll(sockets.data(), sockets.size(), awaits_arrival ? 1 : -1);
    for (api::ClientEvent& event : subscription_.hear()) {
      for (api::ClientOffer& offer : event.offers) offers_.push_back(std::move(offer));
      if (event.type == "UPDATE") hear(event.status);
      if (options_.rate == 0) use_offers();
    }
    use_offers();
    subscription_.flush();
  }
  result_.seconds = std::chrono::duration<double>(Clock::now() - begun_).count();
  result_.refused = subscription_.refused();
  std::sort(result_.latencies.begin(), result_.latencies.end());
  return result_;
}

// Tasks arrive at the beginning of a millisecond, as poll() cannot wait for less.
Framework::Clock::time_point Framework::arrival_of(std::uint32_t task) const {
  return begun_ + std::chrono::milliseconds(std::uint64_t{task} * 1'000 / options_.rate);
}

bool Framework::has_waiting_task(Clock::time_point now) const {
  return launched_ < options_.tasks && (options_.rate == 0 || arrival_of(launched_) <= now);
}

void Framework::use_offers() {
  if (offers_.empty()) return;
  if (launched_ == 0) begun_ = Clock::now();
  for (; !offers_.empty() && has_waiting_task(Clock::now()); offers_.pop_front()) {
    take(offers_.front());
  }
}

// Launches as many tasks as fit.
void Framework::take(const api::ClientOffer& offer) {
  const Clock::time_point now = Clock::now();
  std::vector<api::ClientTask> tasks;
  constexpr std::int64_t kCpu = 1'000;
  for (auto cpus = offer.resources.cpus().milli; cpus >= kCpu && has_waiting_task(now);
       cpus -= kCpu) {
    const Clock::time_point since = options_.rate == 0 ? now : arrival_of(launched_);
    const std::string name = "t" + std::to_string(++launched_);
    tasks.push_back({.name = name, .command = options_.command, .cpus = 1});
    waiting_.emplace(name, since);
  }
  subscription_.call(
      api::launch_call(subscription_.framework(), offer, tasks, subscription_.encoding()));
}

void Framework::hear(const api::ClientStatus& status) {
  // An update is repeated if its acknowledgement is late.
  if (status.terminal()) {
    if (status.state != "TASK_FINISHED") {
      std::fprintf(stderr, "%s: %s\n", status.state.c_str(), status.message.c_str());
    }
    CHECK(status.state == "TASK_FINISHED");
    ended_.insert(status.task);
  } else if (const auto launch = waiting_.find(status.task); launch != waiting_.end()) {
    const std::chrono::duration<double, std::milli> span = Clock::now() - launch->second;
    result_.latencies.push_back(span.count());
    waiting_.erase(launch);
  }
  subscription_.call(
      api::acknowledge_call(subscription_.framework(), status, subscription_.encoding()));
}

}  // namespace meseta::bench
