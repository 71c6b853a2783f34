// MasterFinder finds the leading master for a command, either in a list of addresses or through the
// masters' store (ZooKeeper or etcd).
//
//   1. Only probes are sent to several masters. The caller sends its request to the leader alone.
//   2. If the list has only one address, that address is never probed.
//   3. The store is read at the start, and again when no known master leads. If a read fails, the
//      known masters are kept.
//   4. No connection or thread outlives a call, so the process can fork between calls.
//
// All calls are thread-safe, and may block.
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
    // The addresses of the masters, which must be valid. If the list is empty, the addresses are
    // read from `store`.
    std::vector<std::string> addresses;
    StoreAccess store;
    Caller caller;
    Duration timeout;  // How long a request waits for a master that does not answer.
  };
  struct NoLeader {
    std::string message;
    bool electing = false;  // True if at least one master answered, although no leader was found.
  };

  explicit MasterFinder(Options options);

  [[nodiscard]] const Options& options() const { return options_; }
  [[nodiscard]] bool has_other_masters() const { return options_.addresses.size() != 1; }
  // Returns the address list, or the store's URL without its user and password, for use in
  // messages.
  [[nodiscard]] std::string display_text() const;
  // Returns the configured addresses or, if there are none, the addresses that the store currently
  // lists. Returns an error instead of an empty list.
  [[nodiscard]] Result<std::vector<std::string>> addresses() const;

  // Returns the address of the leader. The most recently found leader is probed first. The search
  // takes the whole of `patience` only if some master does not answer.
  [[nodiscard]] std::expected<std::string, NoLeader> leader(Duration patience);
  // Moves `address` to the end of the search order. Call it when a request to that master has
  // failed.
  void put_last(const std::string& address);

  [[nodiscard]] HttpClient client(const std::string& address) const;
  // Returns a client for `address` whose requests and streams fail early if that master stops
  // answering while another master leads.
  [[nodiscard]] HttpClient leader_client(const std::string& address);
  // Returns the address of a leader that answers a probe sooner than `address` does, or an empty
  // string if there is no such leader.
  [[nodiscard]] std::string find_other_leader(const std::string& address);

 private:
  [[nodiscard]] std::vector<ProbedMaster> race(const std::string& first, Duration limit);
  // Reads the list of masters from the store again. Returns true if it names a master that was not
  // known before.
  bool refresh();
  [[nodiscard]] NoLeader no_leader_error(const std::vector<ProbedMaster>& masters);

  const Options options_;
  std::mutex mutex_;
  std::vector<std::string> known_;
  // The address of the most recently found leader, which may have come from a standby's redirect.
  // Empty if no leader is known.
  std::string leader_;
  std::string store_error_;
  std::chrono::steady_clock::time_point next_read_;
};

}  // namespace meseta
