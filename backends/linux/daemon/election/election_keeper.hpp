// ElectionKeeper is the thread that keeps a master's entry in ZooKeeper or etcd, and reads all
// entries.
//
// It does a round ten times in each session timeout, and whenever the store hints at a change. If
// the master does not fetch the result for a session timeout, it hangs. The keeper then gives up
// the entry, as ZooKeeper's client would keep the session alive.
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
  struct Sight {
    std::string token;  // Of this master's entry. Empty: it has none.
    Time valid_until;   // By lease_clock(). The entry does not end before.
    std::optional<std::vector<Coordinator::ElectionEntry>>
        election_entries;  // None: they were not read.
    std::string trouble;
    bool barred = false;  // The trouble is not an error of the store, but what the store holds.
  };
  // Why the master must not take part, given the head of the registry. Called in each round.
  using Objection = std::function<Result<void>(const Coordinator::Head&)>;

  [[nodiscard]] static Result<std::unique_ptr<ElectionKeeper>> of(const StoreAccess& access);
  ~ElectionKeeper() { stop(); }
  ElectionKeeper(const ElectionKeeper&) = delete;
  ElectionKeeper& operator=(const ElectionKeeper&) = delete;

  // Does the first round at once. An error if the master is barred; a store that is down is none.
  // `has_seen` is called when there is something to take().
  [[nodiscard]] Result<void> start(std::string info, Objection objection,
                                   std::function<void()> has_seen);
  [[nodiscard]] std::optional<Sight> take();
  void set_report(std::string report);
  // Leaves this entry, and takes the last one after a pause.
  void give_up(const std::string& token);
  void stop();  // Leaves the entry.

  [[nodiscard]] const std::shared_ptr<Coordinator>& store() const { return store_; }

 private:
  // What the threads share. The store's own thread can outlive the keeper.
  struct Desk {
    std::mutex mutex;
    std::condition_variable bell;
    bool rung = false;
    bool stopping = false;
    std::string report;
    std::string given_up;
    std::optional<Sight> untaken;
    Time untaken_since;

    void ring();
  };

  explicit ElectionKeeper(Duration timeout) : timeout_(timeout) {}

  void keep(Sight sight, const std::function<void()>& has_seen);
  [[nodiscard]] Sight round();
  [[nodiscard]] Result<void> look(Sight& sight, const std::string& report);
  [[nodiscard]] Result<void> enter_election(Sight& sight);
  void leave_election();

  const std::shared_ptr<Desk> desk_ = std::make_shared<Desk>();
  std::shared_ptr<Coordinator> store_;
  std::string info_;
  Objection objection_;
  Duration timeout_;  // As the store has granted it.
  std::string token_;
  Time confirmed_at_;  // When the latest round without an error began to renew the entry.
  Time pause_ends_at_;
  std::thread thread_;
};

}  // namespace meseta
