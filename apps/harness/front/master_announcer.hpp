// MasterAnnouncer maintains a node for each simulated master in a real ZooKeeper, as real masters
// do.
//
// The simulator elects the leader, but clients assume that the first node is the leader. So all
// nodes are recreated after each election, and there are no nodes while there is no leader. A
// separate thread does this work, because calls to ZooKeeper block.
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
  // The encoded MasterInfo of each master, with the leader first. See api/master_info.hpp.
  using Infos = std::vector<std::string>;

  // Creates the nodes and returns once they exist. Returns an error if another cluster already uses
  // the ZooKeeper path.
  [[nodiscard]] static Result<std::unique_ptr<MasterAnnouncer>> start(const StoreUrl& url,
                                                                      const Infos& masters);
  // Removes the nodes from ZooKeeper.
  ~MasterAnnouncer();
  MasterAnnouncer(const MasterAnnouncer&) = delete;
  MasterAnnouncer& operator=(const MasterAnnouncer&) = delete;

  void announce(Infos masters);
  // Returns the latest error that prevented an update of the nodes, or an empty string if there has
  // been none.
  [[nodiscard]] std::string last_error();

 private:
  struct Node {
    std::string info;
    // The ZooKeeper client that created the node. Destroying it removes the node.
    std::shared_ptr<Coordinator> owner;
  };

  explicit MasterAnnouncer(StoreAccess access) : access_(std::move(access)) {}
  void run();
  [[nodiscard]] Result<void> reconcile_nodes(const Infos& masters);
  void remove_all();

  StoreAccess access_;
  // The nodes that exist. While the thread runs, only the thread uses them.
  std::vector<Node> nodes_;
  std::mutex mutex_;
  std::condition_variable changed_;
  Infos wanted_;
  std::string last_error_;
  bool should_stop_ = false;
  std::thread thread_;
};

}  // namespace meseta::harness
