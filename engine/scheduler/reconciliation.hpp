// Reconciliation tracks the tasks whose state a framework still has to learn from the master.
//
// A reconciliation begins with each subscription. The driver first asks about all tasks that the
// master knows. It then asks by name about those of the policy's tasks (claims) that have no answer
// yet, with exponential backoff, until all are answered. Any update of a task counts as its answer.
// The master deliberately does not answer while the task's agent may still reregister. Only one
// reconciliation runs at a time, and begin() replaces the current one.
#pragma once

#include <cstddef>
#include <vector>

#include "engine/base/lookup.hpp"
#include "engine/base/time.hpp"
#include "engine/event/calls.hpp"

namespace meseta {

class Reconciliation {
 public:
  struct Options {
    Duration backoff = seconds(5);  // The wait before the second request. It must be positive.
    Duration backoff_max = minutes(5);
  };

  explicit Reconciliation(Options options);

  // Starts a reconciliation of `claims`. The caller sends the requests: one for all tasks
  // immediately, and then one for the open() claims after each wait(), until no claim is open.
  void begin(std::vector<Reconcile::Claim> claims);
  void stop();

  // Records that an update for the task has arrived, which answers its claim.
  void heard(const Text& task);

  [[nodiscard]] bool active() const { return !indices_.empty(); }
  // Returns the claims that have no answer yet, in the order in which they were passed to begin().
  [[nodiscard]] std::vector<Reconcile::Claim> open() const;
  // Returns the time to wait before the next request. It doubles with each call, up to backoff_max.
  [[nodiscard]] Duration wait();

 private:
  Options options_;
  Duration backoff_;
  std::vector<Reconcile::Claim> claims_;
  // Maps the name of each task that has no answer yet to its index in claims_.
  Lookup<Text, std::size_t> indices_;
};

}  // namespace meseta
