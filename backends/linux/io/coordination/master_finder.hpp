// MasterFinder is how a command finds the leader: in a list of addresses, or by the masters' store.
//
//   1. Only probes go to several masters. The caller sends its request to the one that was found.
//   2. The only address of a list is never probed.
//   3. The store is read at the beginning, and when no known master leads. If that fails, the known
//      ones stay. No connection or thread outlasts a call, so the process can fork.
//
// Its calls block, and are thread-safe.
#pragma once

#include <chrono>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/net/http_client.hpp"

namespace meseta {

struct ProbedMaster;

class MasterFinder : public std::enable_shared_from_this<MasterFinder> {
 public:
  struct Options {
    std::vector<std::string> addresses;  // Valid ones. Empty: they are in the store.
    StoreAccess store;
    Caller caller;
    Duration timeout;  // For a silent master.
  };
  struct Miss {
    std::string message;
    bool electing = false;  // Some master runs.
  };

  explicit MasterFinder(Options options);

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] bool has_choice() const { return options_.addresses.size() != 1; }
  // The list, or the URL without its login.
  [[nodiscard]] std::string shown() const;
  // The list, or those in the store now. At least one.
  [[nodiscard]] Result<std::vector<std::string>> addresses() const;

  // Begins with the latest leader. It takes the whole `patience` only if a master is silent.
  [[nodiscard]] tl::expected<std::string, Miss> leader(Duration patience);
  // For a master that has failed a request.
  void put_last(const std::string& address);

  [[nodiscard]] HttpClient client(const std::string& address) const;
  // Its requests and streams fail soon if that master is silent and another one leads.
  [[nodiscard]] HttpClient leader_client(const std::string& address);
  // Where a leader answers sooner than at `address`. Empty: nowhere.
  [[nodiscard]] std::string rival_of(const std::string& address);

 private:
  [[nodiscard]] std::vector<ProbedMaster> race(const std::string& first, Duration limit);
  bool refresh();  // Whether the store has named a master that was unknown.
  [[nodiscard]] Miss miss_of(const std::vector<ProbedMaster>& masters);

  const Options options_;
  std::mutex mutex_;
  std::vector<std::string> known_;
  std::string leader_;  // The latest, which a standby may have named. Empty: none.
  std::string store_error_;
  std::chrono::steady_clock::time_point next_read_;
};

}  // namespace meseta
