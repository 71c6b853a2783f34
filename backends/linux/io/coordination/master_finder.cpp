#include "backends/linux/io/coordination/master_finder.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <utility>

#include "backends/linux/io/coordination/master_watch.hpp"
#include "backends/linux/io/net/probe_race.hpp"
#include "engine/base/check.hpp"

namespace meseta {

namespace {

constexpr Duration kFirstRace = seconds(2);
constexpr std::chrono::seconds kStoreReadPause(1);

bool has_winner(const std::vector<ProbedMaster>& masters) {
  return !masters.empty() && masters.front().takes_requests();
}

}  // namespace

MasterFinder::MasterFinder(Options options)
    : options_(std::move(options)), known_(options_.addresses) {}

std::string MasterFinder::display_text() const {
  return options_.addresses.empty() ? options_.store.url.display_text()
                                    : boost::join(options_.addresses, ",");
}

Result<std::vector<std::string>> MasterFinder::addresses() const {
  if (!options_.addresses.empty()) return options_.addresses;
  auto listed = Coordinator::create(options_.store).and_then([](const auto& store) {
    return master_addresses(*store);
  });
  if (listed && !listed->empty()) return listed;
  return refuse(display_text() + ": " +
                (listed ? "no master is listed there" : listed.error().message));
}

bool MasterFinder::refresh() {
  std::unique_lock lock(mutex_);
  if (!options_.addresses.empty() || std::chrono::steady_clock::now() < next_read_) return false;
  lock.unlock();
  const auto listed = addresses();
  lock.lock();
  next_read_ = std::chrono::steady_clock::now() + kStoreReadPause;
  store_error_ = listed ? "" : listed.error().message;
  if (!listed) return false;
  const std::vector<std::string> before = std::exchange(known_, *listed);
  return std::any_of(known_.begin(), known_.end(), [&](const std::string& address) {
    return std::count(before.begin(), before.end(), address) == 0;
  });
}

std::vector<ProbedMaster> MasterFinder::race(const std::string& first, Duration limit) {
  std::unique_lock lock(mutex_);
  std::vector<std::string> order{first, leader_};
  std::erase(order, "");
  order.insert(order.end(), known_.begin(), known_.end());
  lock.unlock();
  std::vector<ProbedMaster> masters = race_probes(order, options_.caller, limit);
  lock.lock();
  if (has_winner(masters)) leader_ = masters.front().address;
  return masters;
}

// Probes the known masters in rounds, and reads the store between the rounds. The time limit
// doubles with each round, because a leader that has not answered may only be slow.
std::expected<std::string, MasterFinder::NoLeader> MasterFinder::leader(Duration patience) {
  if (!has_other_masters()) return options_.addresses.front();
  const auto end = std::chrono::steady_clock::now() + std::chrono::nanoseconds(patience.ns);
  for (Duration limit = options_.addresses.empty() ? std::min(kFirstRace, patience) : patience;;) {
    const std::vector<ProbedMaster> masters = race("", limit);
    if (has_winner(masters)) return masters.front().address;
    if (refresh()) continue;
    const Duration left{std::chrono::nanoseconds(end - std::chrono::steady_clock::now()).count()};
    const auto is_silent = [](const ProbedMaster& master) { return master.silent; };
    if (left < kLeaderHeadStart || std::none_of(masters.begin(), masters.end(), is_silent)) {
      return std::unexpected(no_leader_error(masters));
    }
    limit = std::min(limit * 2, left);
  }
}

MasterFinder::NoLeader MasterFinder::no_leader_error(const std::vector<ProbedMaster>& masters) {
  const std::lock_guard lock(mutex_);
  NoLeader miss{store_error_};
  for (const ProbedMaster& master : masters) {
    miss.message += (miss.message.empty() ? "" : "; ") + master.address + ": " + master.answer.why;
    miss.electing = miss.electing || master.answer.status != 0;
  }
  return miss;
}

void MasterFinder::put_last(const std::string& address) {
  const std::lock_guard lock(mutex_);
  if (leader_ == address) leader_.clear();
  if (std::erase(known_, address) > 0) known_.push_back(address);
}

// One master can be reachable at several addresses. `address` is probed with a head start, so that
// it answers first and another address of the same master is not mistaken for a rival.
std::string MasterFinder::find_other_leader(const std::string& address) {
  std::vector<ProbedMaster> masters = race(address, kFirstRace);
  if (!has_winner(masters) && refresh()) masters = race(address, kFirstRace);
  const ProbedMaster& first = masters.front();
  return first.answer.leads() && first.address != address ? first.address : "";
}

HttpClient MasterFinder::client(const std::string& address) const {
  auto client = HttpClient::create(address, options_.caller, {.answer = options_.timeout});
  CHECK(client.has_value());
  return *std::move(client);
}

HttpClient MasterFinder::leader_client(const std::string& address) {
  HttpClient watchful = client(address);
  if (!has_other_masters()) return watchful;
  watchful.abandon_if([self = shared_from_this()](const std::string& silent) {
    return !self->find_other_leader(silent).empty();
  });
  return watchful;
}

}  // namespace meseta
