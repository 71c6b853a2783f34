// MasterWatch runs a thread that reports which masters are listed in a store (ZooKeeper or etcd).
//
// The thread reads the list whenever the store signals a possible change. Such signals can be lost,
// so the thread also polls. It polls rarely and at random times, because all agents of a cluster
// poll the same store.
#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

// Returns the HOST:PORT of each master in the store, beginning with the leader. This call blocks.
[[nodiscard]] Result<std::vector<std::string>> master_addresses(Coordinator& store);

class MasterWatch {
 public:
  // Called on the watch's thread with the result of each read.
  using Seen = std::function<void(const Result<std::vector<std::string>>& masters)>;

  [[nodiscard]] static Result<std::unique_ptr<MasterWatch>> start(const StoreAccess& access,
                                                                  Seen seen);
  ~MasterWatch();  // Waits until a read that is in progress has finished.
  MasterWatch(const MasterWatch&) = delete;
  MasterWatch& operator=(const MasterWatch&) = delete;

  // Makes the watch poll more often while `urgent` is true. The owner sets it while it has no
  // leader.
  void set_urgent(bool urgent);

 private:
  MasterWatch() = default;
  void set(bool& flag, bool value);
  void run(const Seen& seen);

  std::mutex mutex_;
  std::condition_variable changed_;
  bool hinted_ = false;
  bool urgent_ = false;
  bool ended_ = false;
  // The client of the store. Its change callback uses the members above, so it must be declared
  // after them.
  std::shared_ptr<Coordinator> store_;
  std::thread thread_;
};

}  // namespace meseta
