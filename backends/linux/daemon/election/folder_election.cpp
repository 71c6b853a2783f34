#include "backends/linux/daemon/election/folder_election.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <fstream>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/durable_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr Duration kStandbyInterval = milliseconds(200);
constexpr Duration kLeaderInterval = seconds(1);
// How long a master stays out of the election after resigning, so that another can take over.
constexpr Duration kResignedPause = seconds(1);
constexpr std::int64_t kRenewals = 5;  // The minimum number of renewals within one lease timeout.
// A master gets at least this long to prepare to lead, however short the lease timeout is.
constexpr Duration kPreparationMin = seconds(30);

// Returns the address in the file `leader`, or an empty string if the file holds anything else.
// Such text may be half written, or come from another program.
std::string read_leader(const std::string& folder) {
  std::array<char, 512> line{};
  std::ifstream(folder + "/leader").getline(line.data(), line.size());
  return is_address(line.data()) ? line.data() : "";
}

// Writes `address` to the file `leader`. If the file cannot be replaced, overwrites its first line
// in place, which also works on a full disk.
Result<void> write_leader(const std::string& folder, const std::string& address) {
  const std::string path = folder + "/leader";
  const std::string line = address + "\n";
  const auto written = write_durably(path, line);
  if (written) return {};
  const Descriptor old(open(path.c_str(), O_WRONLY | O_SYNC | O_CLOEXEC | O_NOFOLLOW));
  if (write(old.get(), line.data(), line.size()) == std::ssize(line)) return {};
  return refuse(path + ": " + written.error().message);
}

}  // namespace

struct FolderElection::Renewal {
  Time begun;
  bool replaced = false;
  bool written = false;
  std::string leader;
};

// Reads the leases and the leader's address, and tries to take the lock file `number`. The order of
// the steps matters. A leader first writes its lease and then looks for a later lock file, while
// this master first creates the later lock file and then reads the lease in the earlier file. So at
// least one of the two masters notices the other.
Result<FolderElection::Snapshot> FolderElection::read_folder(const std::string& folder,
                                                             std::uint32_t number, bool patient) {
  const std::string path = leader_lock_path(folder, number);
  Snapshot sight{.from = lease_clock(),
                 .number = number,
                 .lease = read_lease(path),
                 .leader = read_leader(folder)};
  auto lock = try_lock(path, patient);
  TRY(lock);
  sight.lock = *std::move(lock);
  if (number > 0) sight.earlier = read_lease(leader_lock_path(folder, number - 1));
  if (sight.lock || (sight.lease && !sight.lease->leads)) sight.leader.clear();
  sight.to = lease_clock();
  return sight;
}

Result<std::unique_ptr<FolderElection>> FolderElection::enter(Reactor& reactor, EventLog& log,
                                                              std::string folder, Options options) {
  auto sight = read_folder(folder, latest_leader_lock(folder), !options.standby);
  TRY(sight);
  if (!sight->lock && !options.standby) {
    return refuse(
        leader_lock_path(folder, sight->number) +
        ": another process holds this lock; use --standby to wait until that process exits");
  }
  std::unique_ptr<FolderElection> election(
      new FolderElection(reactor, log, std::move(folder), options));
  election->first_seen_ = sight->leader;
  if (sight->lock) election->adopt_lock(*std::move(sight));
  return election;
}

Result<void> FolderElection::run(std::string address, Callbacks callbacks) {
  address_ = std::move(address);
  callbacks_ = std::move(callbacks);
  if (lock_ && lease_clock() >= leads_from_) {
    TRY(write_leader(folder_, address_));
    callbacks_.prepare({.replaced = number_, .lock = lock_})();
    return lead();
  }
  set_leader(first_seen_);
  check_after(kStandbyInterval);
  return {};
}

void FolderElection::report(const CandidateReport& own) {
  if (options_.standby) roster_.report(own);
}

std::string FolderElection::wait_reason() const {
  if (!problem_.empty()) return problem_;
  if (!latest_error_.empty()) return latest_error_;
  if (preparation_ != Preparation::None) return "this master is loading the registry";
  const bool waits = lock_ && lease_clock() < leads_from_;
  return waits ? "the leader is unresponsive, and this master is waiting for the leader's lease to "
                 "expire"
               : "";
}

void FolderElection::resign() {
  if (!std::exchange(leads_, false)) return;
  callbacks_.deposed();
  release();
}

// Releases the lock, so that another master can lead. Without `standby` there is no other master,
// so this master keeps the lock and leads again after a pause.
void FolderElection::release() {
  if (preparation_ == Preparation::Done) {
    preparation_ = Preparation::None;
    callbacks_.deposed();
  }
  ends_at_.reset();
  if (options_.standby) lock_ = nullptr;
  check_after(kResignedPause);
}

// Schedules check() to run after `span`, and cancels any check that is already scheduled.
void FolderElection::check_after(Duration span) {
  reactor_.after(span, [this, check = ++checks_] {
    if (check == checks_) this->check();
  });
}

// Takes the next step of the election. Files are accessed in the background, because a remote file
// system can be slow.
void FolderElection::check() {
  if (!lock_) return start_read(std::nullopt);
  if (preparation_ == Preparation::Done) return try_to_lead();
  if (!leads_ && preparation_ == Preparation::None && lease_clock() >= leads_from_)
    return prepare();
  // If the preparation hangs, stop renewing the lease, so that another master replaces this one.
  if (preparation_ == Preparation::Running && lease_clock() > prepared_by_) return;
  renew();
}

// Writes this master's address and loads the registry in the background. That work does not write
// the lease, because the lease is renewed meanwhile and only one thread at a time may write it.
void FolderElection::prepare() {
  preparation_ = Preparation::Running;
  prepared_by_ = lease_clock() + std::max(options_.timeout, kPreparationMin);
  // The previous leader's lease has expired, so a successor of this master need not wait for it.
  if (lease_) lease_->leads = true;
  const auto announced = std::make_shared<Result<void>>();
  auto work = [announced, folder = folder_, address = address_,
               load = callbacks_.prepare({.replaced = number_, .lock = lock_})] {
    *announced = write_leader(folder, address);
    if (*announced) load();
  };
  check_after(std::min(kLeaderInterval, options_.timeout / kRenewals));
  reactor_.run_in_background(Reactor::BackgroundQueue::Store, std::move(work),
                             [this, announced, lock = lock_] {
                               announced_ = *announced;
                               preparation_ = lock == lock_ ? Preparation::Done : Preparation::None;
                               if (lock != lock_) return callbacks_.deposed();
                               if (!renewing_) check_after({});
                             });
}

void FolderElection::start_read(std::optional<std::uint32_t> number) {
  auto sight = std::make_shared<Snapshot>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [sight, folder = folder_, number] {
        const std::uint32_t wanted = number ? *number : latest_leader_lock(folder);
        auto found = read_folder(folder, wanted, false);
        *sight = found ? *std::move(found) : Snapshot{.problem = found.error().message};
      },
      [this, sight, check = checks_] {
        if (check == checks_) on_snapshot(std::move(*sight));
      });
}

void FolderElection::on_snapshot(Snapshot sight) {
  problem_ = sight.problem;
  const bool vacant = sight.lock || is_leader_hung(sight);
  set_leader(vacant ? "" : sight.leader);
  if (!vacant || preparation_ != Preparation::None || callbacks_.should_defer()) {
    return check_after(kStandbyInterval);
  }
  if (sight.lock) {
    adopt_lock(std::move(sight));
    return check();
  }
  log_.write(LogLevel::Warning, "leader_hangs", {{"leader", sight.leader}});
  start_read(sight.number + 1);
}

// Returns true if the leader's lease has not changed for longer than its timeout allows. The time
// is measured from the end of the read that saw the last change to the start of this read, because
// this process may itself have hung during a read.
bool FolderElection::is_leader_hung(const Snapshot& sight) {
  if (sight.lease != lease_ || sight.number != number_) {
    lease_ = sight.lease;
    number_ = sight.number;
    changed_at_ = sight.to;
  }
  return lease_ && sight.from - changed_at_ > expiry_wait(lease_->timeout);
}

void FolderElection::adopt_lock(Snapshot sight) {
  lock_ = std::move(sight.lock);
  number_ = sight.number;
  const bool free = number_ == 0 || (sight.lease && sight.lease->leads);
  leads_from_ = lease_clock();
  if (!free) {
    leads_from_ =
        leads_from_ + expiry_wait(sight.earlier ? sight.earlier->timeout : options_.timeout);
  }
  lease_ =
      Lease{.timeout = options_.timeout, .renewals = sight.lease ? sight.lease->renewals + 1 : 1};
}

void FolderElection::renew() {
  if (lease_) ++lease_->renewals;
  renewing_ = true;
  auto renewal = std::make_shared<Renewal>();
  reactor_.run_in_background(
      Reactor::BackgroundQueue::General,
      [renewal, folder = folder_, number = number_, lock = lock_, lease = lease_] {
        renewal->begun = lease_clock();
        renewal->written = !lease || write_lease(lock, lease);
        renewal->replaced = latest_leader_lock(folder) > number;
        renewal->leader = read_leader(folder);
      },
      [this, renewal, check = checks_] {
        renewing_ = false;
        if (check == checks_) on_renewed(*renewal);
      });
}

void FolderElection::on_renewed(const Renewal& renewal) {
  // Also check the file `leader`, because a remote file system can lose a lock without notice.
  const bool other_leads = leads_ && !renewal.leader.empty() && renewal.leader != address_;
  if (renewal.replaced || other_leads || !has_valid_lease()) return leads_ ? resign() : release();
  if (ends_at_ && renewal.written) ends_at_ = renewal.begun + options_.timeout;
  if (preparation_ == Preparation::Done) return try_to_lead();
  check_after(std::min(kLeaderInterval, options_.timeout / kRenewals));
}

void FolderElection::set_leader(const std::string& leader) {
  // If the file still has this master's own address, the new holder of the lock has not written its
  // address yet, so the leader is unknown.
  const std::string other = leader == address_ ? "" : leader;
  if (other == leader_) return;
  leader_ = other;
  if (!other.empty()) log_.write(LogLevel::Info, "standing_by", {{"leader", other}});
  callbacks_.leader_changed(other);
}

Result<void> FolderElection::lead() {
  TRY(announced_);
  preparation_ = Preparation::None;
  const Result<Tenure> led = callbacks_.elected();
  TRY(led);
  if (auto begun = begin_lease(*led); !begun) {
    callbacks_.deposed();
    return begun;
  }
  leads_ = true;
  latest_error_.clear();
  if (options_.standby) check_after(std::min(kLeaderInterval, options_.timeout / kRenewals));
  return {};
}

// Writes this master's lease to the lock file, or clears the file if no lease is used. Returns an
// error if the write fails, or if another master has already replaced this master.
Result<void> FolderElection::begin_lease(Tenure tenure) {
  const bool leased = options_.standby && tenure == Tenure::Lease;
  const Time now = lease_clock();
  if (leased) {
    lease_->leads = true;
    ++lease_->renewals;
    ends_at_ = now + options_.timeout;
  } else {
    lease_.reset();
  }
  if (!write_lease(lock_, lease_)) {
    return refuse(leader_lock_path(folder_, number_) + ": cannot be written");
  }
  if (latest_leader_lock(folder_) > number_) return refuse("another master has taken over");
  return {};
}

void FolderElection::try_to_lead() {
  const auto led = lead();
  if (led) return;
  const std::string& why = led.error().message;
  if (why != latest_error_) log_.write(LogLevel::Error, "cannot_lead", {{"why", why}});
  latest_error_ = why;
  release();
}

}  // namespace meseta
