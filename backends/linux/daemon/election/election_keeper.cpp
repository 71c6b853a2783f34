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

void ElectionKeeper::Desk::ring() {
  rung = true;
  bell.notify_all();
}

Result<std::unique_ptr<ElectionKeeper>> ElectionKeeper::of(const StoreAccess& access) {
  std::unique_ptr<ElectionKeeper> keeper(new ElectionKeeper(access.session_timeout));
  auto store = Coordinator::of(access, [desk = keeper->desk_] {
    const std::lock_guard lock(desk->mutex);
    desk->ring();
  });
  TRY(store);
  keeper->store_ = *std::move(store);
  return keeper;
}

Result<void> ElectionKeeper::start(std::string info, Objection objection,
                                   std::function<void()> has_seen) {
  info_ = std::move(info);
  objection_ = std::move(objection);
  const Sight first = round();
  if (first.barred) return refuse(first.trouble);
  thread_ = std::thread([this, first, has_seen = std::move(has_seen)] { keep(first, has_seen); });
  return {};
}

std::optional<ElectionKeeper::Sight> ElectionKeeper::take() {
  const std::lock_guard lock(desk_->mutex);
  return std::exchange(desk_->untaken, std::nullopt);
}

void ElectionKeeper::set_report(std::string report) {
  const std::lock_guard lock(desk_->mutex);
  if (desk_->report == report) return;
  desk_->report = std::move(report);
  desk_->ring();
}

void ElectionKeeper::give_up(const std::string& token) {
  const std::lock_guard lock(desk_->mutex);
  desk_->given_up = token;
  desk_->ring();
}

void ElectionKeeper::stop() {
  if (!thread_.joinable()) return;
  std::unique_lock lock(desk_->mutex);
  desk_->stopping = true;
  desk_->ring();
  lock.unlock();
  thread_.join();
}

void ElectionKeeper::keep(Sight sight, const std::function<void()>& has_seen) {
  for (;; sight = round()) {
    const bool urgent = !sight.election_entries && !token_.empty();
    const Duration pause =
        urgent ? kPauseAfterError : std::min(timeout_ / kRoundsInTimeout, kRoundIntervalMax);
    std::unique_lock lock(desk_->mutex);
    if (!std::exchange(desk_->untaken, sight)) {
      desk_->untaken_since = lease_clock();
      has_seen();
    }
    // After a failed round, ignore the store's change notifications and wait for the whole pause. A
    // new session also causes a notification, so reacting to them would cause a busy loop.
    desk_->bell.wait_for(lock, std::chrono::nanoseconds(pause.ns), [&] {
      return desk_->stopping || (desk_->rung && sight.election_entries);
    });
    desk_->rung = false;
    if (desk_->stopping) break;
  }
  leave_election();
}

ElectionKeeper::Sight ElectionKeeper::round() {
  const Time now = lease_clock();
  const Duration lease = timeout_ - timeout_ / kRoundsInTimeout;
  std::unique_lock lock(desk_->mutex);
  const std::string report = desk_->report;
  const bool hangs = desk_->untaken && now - desk_->untaken_since > lease;
  const bool given_up = !token_.empty() && desk_->given_up == token_;
  lock.unlock();
  if (hangs || given_up) pause_ends_at_ = now + kPauseWithoutEntry;
  if (hangs || given_up || now - confirmed_at_ > timeout_) leave_election();

  Sight sight;
  if (auto looked = look(sight, report); !looked) sight.trouble = looked.error().message;
  if (sight.barred) leave_election();
  sight.token = token_;
  sight.valid_until = confirmed_at_ + timeout_ - timeout_ / kRoundsInTimeout;
  return sight;
}

// Renews this master's entry, or creates one, and reads all entries into `sight`. The renewal
// counts only if the read after it succeeds, because an etcd server that is cut off from its
// cluster can still renew a lease.
Result<void> ElectionKeeper::look(Sight& sight, const std::string& report) {
  const auto head = store_->head();
  TRY(head);
  if (auto admitted = objection_(*head); !admitted) {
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
  if (has_entry(*election_entries, "")) sight.trouble = kMastersOfMesos;
  sight.election_entries = *std::move(election_entries);
  return {};
}

Result<void> ElectionKeeper::enter_election(Sight& sight) {
  const auto election_entries = store_->election_entries();
  TRY(election_entries);
  sight.barred = has_entry(*election_entries, "");
  if (sight.barred) return refuse(kMastersOfMesos);
  token_ = new_secret();
  const Time begun = lease_clock();
  const auto granted = store_->stand(token_, info_);
  if (!granted) leave_election();
  TRY(granted);
  timeout_ = *granted;
  confirmed_at_ = begun;
  return {};
}

void ElectionKeeper::leave_election() {
  if (!std::exchange(token_, "").empty()) store_->leave();
}

}  // namespace meseta
