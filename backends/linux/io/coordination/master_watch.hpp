// MasterWatch is a thread that tells which masters a store lists.
//
// It reads when the store hints at a change. Hints can be lost, so it also polls: seldom, and at a
// random phase, as all agents of a cluster do the same.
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

// The HOST:PORT of each master, that of the leader first. It blocks.
[[nodiscard]] Result<std::vector<std::string>> master_addresses(Coordinator& store);

class MasterWatch {
 public:
  // Called in the thread, after each read.
  using Seen = std::function<void(const Result<std::vector<std::string>>& masters)>;

  [[nodiscard]] static Result<std::unique_ptr<MasterWatch>> start(const StoreAccess& access,
                                                                  Seen seen);
  ~MasterWatch();  // Waits for a read that has begun.
  MasterWatch(const MasterWatch&) = delete;
  MasterWatch& operator=(const MasterWatch&) = delete;

  // Polls more often while the owner has no leader.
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
  std::shared_ptr<Coordinator> store_;  // Its hints use the members above.
  std::thread thread_;
};

}  // namespace meseta
