// MasterAnnouncer keeps the nodes of the simulated masters in a real ZooKeeper, as real masters do.
//
// The simulator elects the leader, and clients take the first node for it. So each election
// replaces all nodes. Without a leader there are no nodes. A thread does that, as calls to
// ZooKeeper block.
#pragma once

#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta::harness {

class MasterAnnouncer {
 public:
  using Infos = std::vector<std::string>;  // See api/master_info.hpp. The leader is the first.

  // Returns when the nodes exist. Refuses a path that has masters already.
  [[nodiscard]] static Result<std::unique_ptr<MasterAnnouncer>> start(const StoreUrl& url,
                                                                      const Infos& masters);
  // Removes the nodes.
  ~MasterAnnouncer();
  MasterAnnouncer(const MasterAnnouncer&) = delete;
  MasterAnnouncer& operator=(const MasterAnnouncer&) = delete;

  void announce(Infos masters);
  // Why the nodes have been wrong at some time. Empty: they have not.
  [[nodiscard]] std::string trouble();

 private:
  struct Node {
    std::string info;
    std::shared_ptr<Coordinator> owner;  // The node ends with it.
  };

  explicit MasterAnnouncer(StoreAccess access) : access_(std::move(access)) {}
  void run();
  [[nodiscard]] Result<void> bring_about(const Infos& masters);
  void remove_all();

  StoreAccess access_;
  std::vector<Node> nodes_;  // Of the thread.
  std::mutex mutex_;
  std::condition_variable changed_;
  Infos wanted_;
  std::string trouble_;
  bool ends_ = false;
  std::thread thread_;
};

}  // namespace meseta::harness
