// ElectionKeeper runs the thread that keeps a master's election entry alive in ZooKeeper or etcd,
// and that reads the entries of all masters.
//
// The thread runs a round at least ten times per session timeout, and whenever the store signals a
// possible change. If the master does not take the result for about one session timeout, the master
// is considered to hang. The keeper then removes the entry, because ZooKeeper's client library
// would otherwise keep the session alive.
#pragma once

#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "backends/linux/io/coordination/coordinator.hpp"

namespace meseta {

class ElectionKeeper {
 public:
  struct Snapshot {
    // The token of this master's election entry. Empty if the master has no entry.
    std::string token;
    // The entry does not expire before this time, which is measured by lease_clock().
    Time valid_until;
    // The entries of all candidates, or nullopt if this round could not read them.
    std::optional<std::vector<Coordinator::ElectionEntry>> election_entries;
    std::string problem;
    // True if `problem` is not a failure of the store, but means that the store's contents forbid
    // this master to take part in the election.
    bool barred = false;
  };
  // A function that checks the head of the registry in each round. It returns an error if the
  // master must not take part in the election.
  using HeadCheck = std::function<Result<void>(const Coordinator::Head&)>;

  [[nodiscard]] static Result<std::unique_ptr<ElectionKeeper>> of(const StoreAccess& access);
  ~ElectionKeeper() { stop(); }
  ElectionKeeper(const ElectionKeeper&) = delete;
  ElectionKeeper& operator=(const ElectionKeeper&) = delete;

  // Runs the first round at once and starts the thread. Returns an error if the store's contents
  // forbid the master to take part. An unavailable store is not an error. The thread calls
  // `has_seen` when take_snapshot() has a new result.
  [[nodiscard]] Result<void> start(std::string info, HeadCheck objection,
                                   std::function<void()> has_seen);
  [[nodiscard]] std::optional<Snapshot> take_snapshot();
  void set_report(std::string report);
  // Removes the election entry with this token. After a pause, the keeper creates a new entry at
  // the end of the queue of candidates.
  void abandon_entry(const std::string& token);
  void stop();  // Stops the thread and removes this master's election entry.

  [[nodiscard]] const std::shared_ptr<Coordinator>& store() const { return store_; }

 private:
  // The state that is shared between threads. It is held by a shared_ptr because the store's own
  // thread can outlive the keeper.
  struct SharedState {
    std::mutex mutex;
    std::condition_variable wakeup;
    bool woken = false;
    bool stopping = false;
    std::string report;
    std::string abandoned_token;
    std::optional<Snapshot> pending;
    Time pending_since;

    void wake();
  };

  explicit ElectionKeeper(Duration timeout) : timeout_(timeout) {}

  void run_rounds(Snapshot sight, const std::function<void()>& has_seen);
  [[nodiscard]] Snapshot round();
  [[nodiscard]] Result<void> poll_store(Snapshot& sight, const std::string& report);
  [[nodiscard]] Result<void> enter_election(Snapshot& sight);
  void leave_election();

  const std::shared_ptr<SharedState> shared_ = std::make_shared<SharedState>();
  std::shared_ptr<Coordinator> store_;
  std::string info_;
  HeadCheck head_check_;
  Duration timeout_;  // The session timeout, as granted by the store.
  std::string token_;
  Time confirmed_at_;  // The time at which the latest successful round began to renew the entry.
  Time pause_ends_at_;
  std::thread thread_;
};

}  // namespace meseta
