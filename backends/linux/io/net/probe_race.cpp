#include "backends/linux/io/net/probe_race.hpp"

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <chrono>

#include "backends/linux/io/net/address.hpp"

namespace meseta {

namespace {

class ProbeRace {
 public:
  using Instant = std::chrono::steady_clock::time_point;

  static Instant time_in(Duration span) {
    return Instant::clock::now() + std::chrono::nanoseconds(span.ns);
  }

  // Adds a master to the race, to be probed no later than `due`. If the master has already been
  // probed, its schedule does not change.
  void add_master(const std::string& address, Instant due) {
    for (std::size_t i = 0; i < masters_.size(); ++i) {
      if (masters_[i].address != address) continue;
      if (masters_[i].silent && due_[i] != kProbing) due_[i] = std::min(due_[i], due);
      return;
    }
    if (masters_.size() == kMastersMax) return;
    masters_.push_back({address});
    due_.push_back(due);
  }

  std::vector<ProbedMaster> run(const Caller& caller, Duration limit) {
    const auto guard = boost::asio::make_work_guard(io_);
    const auto is_silent = [](const ProbedMaster& master) { return master.silent; };
    for (const Instant end = time_in(limit);
         time_in({}) < end && std::any_of(masters_.begin(), masters_.end(), is_silent);) {
      for (std::size_t i = 0; i < masters_.size(); ++i) {
        if (due_[i] > time_in({})) continue;
        due_[i] = kProbing;
        probe_master(io_, {.address = masters_[i].address, .caller = caller, .timeout = limit * 2},
                     [this, i](const ProbeAnswer& answer) { on_answer(i, answer); });
      }
      io_.run_one_until(std::min(end, *std::min_element(due_.begin(), due_.end())));
      for (const ProbedMaster& master : masters_) {
        if (master.takes_requests()) return {master};
      }
    }
    return masters_;
  }

 private:
  static constexpr Instant kProbing = Instant::max();
  static constexpr Duration kPause = milliseconds(200);
  static constexpr std::size_t kMastersMax = 4 * kAddressesMax;

  void on_answer(std::size_t index, const ProbeAnswer& answer) {
    masters_[index].answer = answer;
    masters_[index].silent = false;
    due_[index] = time_in(kPause);
    if (!answer.redirect.empty()) return add_master(answer.redirect, {});
    for (const ProbedMaster& master : masters_) add_master(master.address, {});
  }

  boost::asio::io_context io_;
  std::vector<ProbedMaster> masters_;
  // The time of the next probe for each element of `masters_`, or kProbing while a probe is in
  // progress.
  std::vector<Instant> due_;
};

}  // namespace

std::vector<ProbedMaster> race_probes(const std::vector<std::string>& addresses,
                                      const Caller& caller, Duration limit) {
  ProbeRace race;
  const auto later = ProbeRace::time_in(std::min(kLeaderHeadStart, limit / 4));
  for (const std::string& address : addresses) {
    race.add_master(address, address == addresses.front() ? ProbeRace::Instant() : later);
  }
  return race.run(caller, limit);
}

}  // namespace meseta
