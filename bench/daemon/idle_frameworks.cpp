#include "bench/daemon/idle_frameworks.hpp"

#include "bench/daemon/timed_launches.hpp"

namespace meseta::bench {

IdleFrameworks::IdleFrameworks(std::uint16_t port, std::uint32_t number) : wires_(port) {
  for (std::uint32_t i = 0; i < number; ++i) {
    all_.emplace_back(wires_, bodies_, planning::MockFramework::Options{.suppressed = i % 2 == 0});
    while (!all_.back().subscribed()) serve_or_exit(wires_, seconds(1));
  }
}

void IdleFrameworks::run_for(std::chrono::seconds span) {
  const auto end = std::chrono::steady_clock::now() + span;
  while (std::chrono::steady_clock::now() < end) {
    for (planning::MockFramework& one : all_) {
      Decline call{.refuse = hours(1)};
      for (const Offer& offer : std::exchange(one.offers(), {})) call.offers.push_back(offer.id);
      declined_ += call.offers.size();
      if (!call.offers.empty()) one.call(std::move(call));
    }
    serve_or_exit(wires_, milliseconds(100));
  }
}

std::size_t IdleFrameworks::heartbeats() const {
  std::size_t sum = 0;
  for (const planning::MockFramework& one : all_) sum += one.heartbeats();
  return sum;
}

}  // namespace meseta::bench
