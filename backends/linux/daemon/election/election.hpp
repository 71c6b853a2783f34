// Election decides which master of a cluster is the leader.
//
//     run --> leader_is --> prepare --> elected --> deposed --> leader_is --> ...
//
// These calls become the engine's events of leadership. Epochs come from the registry, not from
// here.
//
// A leader that hangs is replaced if it has a lease, which it must renew.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/daemon/election/candidate_report.hpp"
#include "engine/base/result.hpp"

namespace meseta {

class Election {
 public:
  enum class Tenure : std::uint8_t { Lease, UntilItEnds };

  // What a master needs to claim the registry.
  struct Mandate {
    // In a folder: the number of leaders so far that were replaced while they hung. Each may still
    // have files open.
    std::uint32_t replaced = 0;
    std::string election_entry;  // In ZooKeeper and etcd.
    std::weak_ptr<const void>
        lock;  // In a folder. While it exists, no other master opens the same files.
  };

  struct Callbacks {
    // This master is the leader from now on. After an error another one can be elected. The result
    // says how long this master leads.
    std::function<Result<Tenure>()> elected;
    // This master is no longer the leader. After this call it must not write.
    std::function<void()> deposed;
    // Another master, at HOST:PORT, is the leader; empty: the leader is unknown.
    std::function<void(const std::string& address)> leader_is;
    // It is this master's turn. Returns work that can take long, such as to load the registry, for
    // any thread. Then `elected` or `deposed` follows.
    std::function<std::function<void()>(const Mandate&)> prepare = [](const Mandate&) {
      return [] {};
    };
    // Whether it lets another master go first, although it is its turn.
    std::function<bool()> defers = [] { return false; };
  };

  Election() = default;
  Election(const Election&) = delete;
  Election& operator=(const Election&) = delete;
  virtual ~Election() = default;

  // Takes part from now on. `address` is where clients find this master when it is the leader. An
  // error if it was elected at once, and `elected` has failed.
  [[nodiscard]] virtual Result<void> run(std::string address, Callbacks callbacks) = 0;
  // Gives up the leadership. The master takes part again after a while.
  virtual void resign() = 0;
  // False if this master may have been replaced, as its lease has ended. The leader asks after each
  // write to the registry, before it tells anyone of that.
  [[nodiscard]] virtual bool holds() const = 0;
  // False while this master cannot use ZooKeeper or etcd.
  [[nodiscard]] virtual bool reaches_store() const { return true; }
  // Why this master neither leads nor knows a leader, if that is so. Empty: no reason is known.
  [[nodiscard]] virtual std::string obstacle() const = 0;

  // The others see it within a second. It can be called before run().
  virtual void report(const CandidateReport& own) = 0;
  [[nodiscard]] virtual std::vector<CandidateReport> others() const = 0;
};

}  // namespace meseta
