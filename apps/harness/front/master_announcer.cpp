#include "harness/front/master_announcer.hpp"

#include <algorithm>
#include <chrono>

#include "api/master_info.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"

namespace meseta::harness {

Result<std::unique_ptr<MasterAnnouncer>> MasterAnnouncer::start(const StoreUrl& url,
                                                                const Infos& masters) {
  std::unique_ptr<MasterAnnouncer> announcer(
      new MasterAnnouncer({.url = url, .protobuf_info = api::master_info_as_protobuf}));
  const auto begun = [&]() -> Result<void> {
    const auto reader = Coordinator::create(announcer->access_);
    TRY(reader);
    const auto others = (*reader)->master_infos();
    TRY(others);
    const auto registry = (*reader)->head();
    TRY(registry);
    if (!others->empty() || registry->version)
      return refuse(
          "the path belongs to another cluster; expected an unused path. Nodes left by a killed "
          "`meseta serve` expire after 10 s");
    return announcer->reconcile_nodes(masters);
  }();
  if (!begun) return refuse("--zk: " + url.display_text() + ": " + begun.error().message);
  announcer->wanted_ = masters;
  announcer->thread_ = std::thread(&MasterAnnouncer::run, announcer.get());
  return announcer;
}

MasterAnnouncer::~MasterAnnouncer() {
  {
    const std::lock_guard lock(mutex_);
    should_stop_ = true;
  }
  changed_.notify_one();
  if (thread_.joinable()) thread_.join();
  remove_all();
}

void MasterAnnouncer::announce(Infos masters) {
  const std::lock_guard lock(mutex_);
  wanted_ = std::move(masters);
  changed_.notify_one();
}

std::string MasterAnnouncer::last_error() {
  const std::lock_guard lock(mutex_);
  return last_error_;
}

void MasterAnnouncer::run() {
  // How often to check whether ZooKeeper has dropped the nodes.
  constexpr std::chrono::seconds kLookInterval(2);
  std::unique_lock lock(mutex_);
  for (Infos masters = wanted_;;) {
    const Infos tried = std::exchange(masters, wanted_);
    if (masters == tried) {
      changed_.wait_for(lock, kLookInterval, [&] { return should_stop_ || wanted_ != tried; });
      masters = wanted_;
    }
    if (should_stop_) return;
    lock.unlock();
    const auto done = reconcile_nodes(masters);
    lock.lock();
    if (!done) last_error_ = access_.url.display_text() + ": " + done.error().message;
  }
}

// Removes all nodes. The leader's node is removed last, so that a standby never appears as the
// first node.
void MasterAnnouncer::remove_all() {
  while (!nodes_.empty()) nodes_.pop_back();
}

Result<void> MasterAnnouncer::reconcile_nodes(const Infos& masters) {
  if (masters.empty() || (!nodes_.empty() && nodes_.front().info != masters.front())) remove_all();
  if (!nodes_.empty()) {
    const auto exists = nodes_.front().owner->renew({});
    TRY(exists);
    if (!*exists) remove_all();
  }
  std::erase_if(nodes_,
                [&](const Node& one) { return std::ranges::count(masters, one.info) == 0; });
  for (const std::string& info : masters) {
    if (std::ranges::count(nodes_, info, &Node::info) > 0) continue;
    const auto owner = Coordinator::create(access_);
    TRY(owner);
    TRY((*owner)->join_election(new_secret(), info));
    nodes_.push_back({info, *owner});
  }
  return {};
}

}  // namespace meseta::harness
