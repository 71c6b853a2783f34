#include "backends/linux/io/coordination/master_watch.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "api/master_info.hpp"
#include "backends/linux/io/net/address.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::chrono::milliseconds kNormalPoll(60'000);
constexpr std::chrono::milliseconds kUrgentPoll(4'000);
constexpr std::chrono::milliseconds kPauseAfterRead(20);
constexpr std::chrono::milliseconds kPauseAfterFailedRead(500);

// Returns a duration between half of `span` and all of `span`. The last digits of the clock serve
// as the random value, because they differ between machines.
std::chrono::milliseconds with_jitter(std::chrono::milliseconds span) {
  const auto now = std::chrono::steady_clock::now().time_since_epoch();
  return span - span * (now / std::chrono::microseconds(1) % 500) / 1'000;
}

}  // namespace

Result<std::vector<std::string>> master_addresses(Coordinator& store) {
  const auto infos = store.master_infos();
  TRY(infos);
  std::vector<std::string> addresses;
  for (const std::string& info : *infos) {
    std::string address = api::address_in_master_info(info);
    // A master that was killed and restarted has two election entries for a while, so duplicates
    // are skipped.
    if (!is_address(address) || std::count(addresses.begin(), addresses.end(), address) > 0)
      continue;
    if (addresses.size() < kAddressesMax) addresses.push_back(std::move(address));
  }
  return addresses;
}

Result<std::unique_ptr<MasterWatch>> MasterWatch::start(const StoreAccess& access, Seen seen) {
  std::unique_ptr<MasterWatch> watch(new MasterWatch);
  auto store =
      Coordinator::create(access, [self = watch.get()] { self->set(self->hinted_, true); });
  TRY(store);
  watch->store_ = *std::move(store);
  watch->thread_ = std::thread(&MasterWatch::run, watch.get(), std::move(seen));
  return watch;
}

MasterWatch::~MasterWatch() {
  set(ended_, true);
  if (thread_.joinable()) thread_.join();
}

void MasterWatch::set_urgent(bool urgent) { set(urgent_, urgent); }

void MasterWatch::set(bool& flag, bool value) {
  const std::lock_guard lock(mutex_);
  flag = value;
  changed_.notify_all();
}

void MasterWatch::run(const Seen& seen) {
  bool was_read = false;
  for (std::unique_lock lock(mutex_); !ended_;) {
    hinted_ = false;
    lock.unlock();
    const auto masters = master_addresses(*store_);
    seen(masters);
    lock.lock();
    changed_.wait_for(lock, masters ? kPauseAfterRead : kPauseAfterFailedRead,
                      [this] { return ended_; });
    // Setting a new watch on the store can fail silently. So the long wait is used only after two
    // successful reads in a row.
    if (std::exchange(was_read, masters.has_value()) && masters) {
      changed_.wait_for(lock, with_jitter(kNormalPoll),
                        [this] { return ended_ || hinted_ || urgent_; });
    }
    // All agents lose their leader at the same moment. The random wait keeps them from all reading
    // the store at once.
    changed_.wait_for(lock, with_jitter(kUrgentPoll), [this] { return ended_ || hinted_; });
  }
}

}  // namespace meseta
