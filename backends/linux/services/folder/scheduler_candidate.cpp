#include "backends/linux/services/folder/scheduler_candidate.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/io/net/master_probe.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kProbesInLease = 5;

bool reaches_leader(MasterFinder& masters) {
  const auto leader = masters.leader(masters.options().timeout);
  if (!leader) return false;
  const auto answer =
      masters.leader_client(*leader).ask({.method = "GET", .path = "/peer", .query = "probe=1"});
  return answer && ProbeAnswer{.status = answer->status}.leads();
}

}  // namespace

SchedulerCandidate::SchedulerCandidate(Election& election, std::string address,
                                       std::shared_ptr<MasterFinder> masters, Duration lease)
    : election_(election),
      address_(std::move(address)),
      masters_(std::move(masters)),
      lease_(lease) {}

// Collects the result of the previous probe, and starts the next probe if it is due. A probe runs
// in a detached thread, so that an unresponsive master does not delay the exit of the process.
void SchedulerCandidate::probe(Time now) {
  if (probe_.valid()) {
    if (probe_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return;
    reaches_until_ = probe_.get() ? now + lease_ : now;
  }
  if (now < next_probe_at_) return;
  next_probe_at_ = now + lease_ / kProbesInLease;
  std::packaged_task<bool()> ask([masters = masters_] { return reaches_leader(*masters); });
  probe_ = ask.get_future();
  std::thread(std::move(ask)).detach();
}

void SchedulerCandidate::update(bool leads) {
  const Time now = lease_clock();
  const std::vector<CandidateReport> others = election_.others();
  if (!others.empty()) probe(now);
  const bool reaches = now < reaches_until_;
  election_.report({.address = address_,
                    .version = MESETA_VERSION,
                    .leads = leads,
                    .probing_agents = reaches ? 1U : 0U});
  const bool outdone = !reaches && std::any_of(others.begin(), others.end(), [](const auto& other) {
    return other.current && !other.leads && other.probing_agents > 0;
  });
  other_reaches_since_ = outdone ? std::optional(other_reaches_since_.value_or(now)) : std::nullopt;
}

bool SchedulerCandidate::must_hand_over() const {
  return other_reaches_since_ && lease_clock() - *other_reaches_since_ >= lease_;
}

}  // namespace meseta
