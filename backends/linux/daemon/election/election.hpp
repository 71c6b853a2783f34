// Election decides which master of a cluster is the leader.
//
//     run --> leader_is --> prepare --> elected --> deposed --> leader_is --> ...
//
// These calls are turned into the engine's leadership events. Epochs come from the registry, not
// from the election.
//
// A leader that holds a lease must keep renewing it, and is replaced if it hangs.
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
  enum class Tenure : std::uint8_t { Lease, UntilExit };

  // The information that an elected master needs to claim the registry.
  struct Mandate {
    // With an election in a folder: the number of earlier leaders that were replaced because they
    // hung. Each of them may still have files open.
    std::uint32_t replaced = 0;
    // With an election in ZooKeeper or etcd: the token of this master's election entry.
    std::string election_entry;
    // With an election in a folder: the leader lock. While the lock is held, no other master opens
    // the same files.
    std::weak_ptr<const void> lock;
  };

  struct Callbacks {
    // Called when this master becomes the leader. Returns whether the master leads under a lease or
    // until its process ends. If it returns an error, another master can be elected.
    std::function<Result<Tenure>()> elected;
    // Called when this master stops being the leader. After this call, the master must not write to
    // the registry.
    std::function<void()> deposed;
    // Called with the HOST:PORT of another master that is the leader, or with an empty string when
    // the leader is unknown.
    std::function<void(const std::string& address)> leader_changed;
    // Called when this master is about to become the leader. Returns a function that does slow
    // work, such as loading the registry, and that may run on any thread. After that work, either
    // `elected` or `deposed` is called.
    std::function<std::function<void()>(const Mandate&)> prepare = [](const Mandate&) {
      return [] {};
    };
    // Returns true if this master, although it is next in line, should let another master lead.
    std::function<bool()> should_defer = [] { return false; };
  };

  Election() = default;
  Election(const Election&) = delete;
  Election& operator=(const Election&) = delete;
  virtual ~Election() = default;

  // Enters the election. `address` is where clients find this master when it is the leader. Returns
  // an error if the master cannot take part, or if it is elected at once and `elected` fails.
  [[nodiscard]] virtual Result<void> run(std::string address, Callbacks callbacks) = 0;
  // Gives up the leadership. The master enters the election again after a pause.
  virtual void resign() = 0;
  // Returns false if this master's lease has expired, so that another master may have replaced it.
  // The leader checks this after each write to the registry, before it reports the write to anyone.
  [[nodiscard]] virtual bool has_valid_lease() const = 0;
  // Returns false while this master cannot reach or use ZooKeeper or etcd.
  [[nodiscard]] virtual bool reaches_store() const { return true; }
  // Returns the reason why this master neither leads nor knows a leader, or an empty string if no
  // reason is known.
  [[nodiscard]] virtual std::string wait_reason() const = 0;

  // Publishes this master's report, which the other candidates see within a second. It may be
  // called before run().
  virtual void report(const CandidateReport& own) = 0;
  [[nodiscard]] virtual std::vector<CandidateReport> others() const = 0;
};

}  // namespace meseta
