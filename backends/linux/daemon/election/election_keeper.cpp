#include "backends/linux/daemon/election/election_keeper.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "backends/linux/daemon/election/leader_lock.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kRoundsInTimeout = 10;
constexpr Duration kRoundIntervalMax = seconds(1);
constexpr Duration kPauseAfterError = milliseconds(100);
// How long a master waits before it creates a new entry after giving one up. The pause keeps a
// master from being elected and resigning in a busy loop.
constexpr Duration kPauseWithoutEntry = seconds(1);

constexpr const char* kMastersOfMesos =
    "Mesos masters use this path and have their own registry; stop them, or use another path";

bool has_entry(const std::vector<Coordinator::ElectionEntry>& election_entries,
               const std::string& token) {
  return std::any_of(election_entries.begin(), election_entries.end(),
                     [&](const Coordinator::ElectionEntry& election_entry) {
                       return election_entry.token == token;
                     });
}

}  // namespace

void ElectionKeeper::SharedState::wake() {
  woken = true;
  wakeup.notify_all();
}

Result<std::unique_ptr<ElectionKeeper>> ElectionKeeper::of(const StoreAccess& access) {
  std::unique_ptr<ElectionKeeper> keeper(new ElectionKeeper(access.session_timeout));
  auto store = Coordinator::create(access, [desk = keeper->shared_] {
    const std::lock_guard lock(desk->mutex);
    desk->wake();
  });
  TRY(store);
  keeper->store_ = *std::move(store);
  return keeper;
}

Result<void> ElectionKeeper::start(std::string info, HeadCheck objection,
                                   std::function<void()> has_seen) {
  info_ = std::move(info);
  head_check_ = std::move(objection);
  const Snapshot first = round();
  if (first.barred) return refuse(first.problem);
  thread_ =
      std::thread([this, first, has_seen = std::move(has_seen)] { run_rounds(first, has_seen); });
  return {};
}

std::optional<ElectionKeeper::Snapshot> ElectionKeeper::take_snapshot() {
  const std::lock_guard lock(shared_->mutex);
  return std::exchange(shared_->pending, std::nullopt);
}

void ElectionKeeper::set_report(std::string report) {
  const std::lock_guard lock(shared_->mutex);
  if (shared_->report == report) return;
  shared_->report = std::move(report);
  shared_->wake();
}

void ElectionKeeper::abandon_entry(const std::string& token) {
  const std::lock_guard lock(shared_->mutex);
  shared_->abandoned_token = token;
  shared_->wake();
}

void ElectionKeeper::stop() {
  if (!thread_.joinable()) return;
  std::unique_lock lock(shared_->mutex);
  shared_->stopping = true;
  shared_->wake();
  lock.unlock();
  thread_.join();
}

void ElectionKeeper::run_rounds(Snapshot sight, const std::function<void()>& has_seen) {
  for (;; sight = round()) {
    const bool urgent = !sight.election_entries && !token_.empty();
    const Duration pause =
        urgent ? kPauseAfterError : std::min(timeout_ / kRoundsInTimeout, kRoundIntervalMax);
    std::unique_lock lock(shared_->mutex);
    if (!std::exchange(shared_->pending, sight)) {
      shared_->pending_since = lease_clock();
      has_seen();
    }
    // After a failed round, ignore the store's change notifications and wait for the whole pause. A
    // new session also causes a notification, so reacting to them would cause a busy loop.
    shared_->wakeup.wait_for(lock, std::chrono::nanoseconds(pause.ns), [&] {
      return shared_->stopping || (shared_->woken && sight.election_entries);
    });
    shared_->woken = false;
    if (shared_->stopping) break;
  }
  leave_election();
}

ElectionKeeper::Snapshot ElectionKeeper::round() {
  const Time now = lease_clock();
  const Duration lease = timeout_ - timeout_ / kRoundsInTimeout;
  std::unique_lock lock(shared_->mutex);
  const std::string report = shared_->report;
  const bool hangs = shared_->pending && now - shared_->pending_since > lease;
  const bool given_up = !token_.empty() && shared_->abandoned_token == token_;
  lock.unlock();
  if (hangs || given_up) pause_ends_at_ = now + kPauseWithoutEntry;
  if (hangs || given_up || now - confirmed_at_ > timeout_) leave_election();

  Snapshot sight;
  if (auto looked = poll_store(sight, report); !looked) sight.problem = looked.error().message;
  if (sight.barred) leave_election();
  sight.token = token_;
  sight.valid_until = confirmed_at_ + timeout_ - timeout_ / kRoundsInTimeout;
  return sight;
}

// Renews this master's entry, or creates one, and reads all entries into `sight`. The renewal
// counts only if the read after it succeeds, because an etcd server that is cut off from its
// cluster can still renew a lease.
Result<void> ElectionKeeper::poll_store(Snapshot& sight, const std::string& report) {
  const auto head = store_->head();
  TRY(head);
  if (auto admitted = head_check_(*head); !admitted) {
    sight.barred = true;
    return admitted;
  }
  if (token_.empty() && lease_clock() >= pause_ends_at_) {
    TRY(enter_election(sight));
  }
  const Time begun = lease_clock();
  if (!token_.empty()) {
    const auto renewed = store_->renew(report);
    TRY(renewed);
    if (!*renewed) leave_election();
  }
  auto election_entries = store_->election_entries();
  TRY(election_entries);
  if (!has_entry(*election_entries, token_)) leave_election();
  confirmed_at_ = begun;
  // An entry without a token belongs to a Mesos master. Report that but stay in the election,
  // because leaving could make the Mesos master the leader.
  if (has_entry(*election_entries, "")) sight.problem = kMastersOfMesos;
  sight.election_entries = *std::move(election_entries);
  return {};
}

Result<void> ElectionKeeper::enter_election(Snapshot& sight) {
  const auto election_entries = store_->election_entries();
  TRY(election_entries);
  sight.barred = has_entry(*election_entries, "");
  if (sight.barred) return refuse(kMastersOfMesos);
  token_ = new_secret();
  const Time begun = lease_clock();
  const auto granted = store_->join_election(token_, info_);
  if (!granted) leave_election();
  TRY(granted);
  timeout_ = *granted;
  confirmed_at_ = begun;
  return {};
}

void ElectionKeeper::leave_election() {
  if (!std::exchange(token_, "").empty()) store_->leave_election();
}

}  // namespace meseta
