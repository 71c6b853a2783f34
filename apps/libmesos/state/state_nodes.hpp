// StateNodes are the variables in one folder of ZooKeeper, read and written by blocking calls.
//
//   1. A call waits for a server, also through the end of a session, until its future is cancelled.
//   2. A write whose answer was lost is no conflict: the node shows what has become of it. If
//      other writers have hidden that meanwhile, the call fails and says so.
//
// Only give_up_waiting() is thread-safe.
#pragma once

#include <atomic>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/io/coordination/zookeeper/zookeeper_session.hpp"
#include "libmesos/state/state_future.hpp"

namespace meseta::libmesos {

class StateNodes {
 public:
  explicit StateNodes(StoreAccess access) : access_(std::move(access)) {}

  [[nodiscard]] Result<StateAnswer> fetch(const std::string& name, const StateFuture& future);
  [[nodiscard]] Result<StateAnswer> store(const StateVariable& variable, StateFuture& future);
  [[nodiscard]] Result<StateAnswer> expunge(const StateVariable& variable, StateFuture& future);
  [[nodiscard]] Result<StateAnswer> names(const StateFuture& future);
  // From now on calls fail if no server answers.
  void give_up_waiting() { patient_ = false; }

 private:
  using Step = ZooKeeperSession::Step;
  using Outcome = Coordinator::Outcome;
  struct Found {
    SharedVariable variable;  // Null: there is no node.
    std::int32_t version = -1;
    std::int64_t created_by = 0;
  };

  [[nodiscard]] Result<void> connect();
  template <class Ask>
  auto until_answered(const StateFuture& future, const Ask& ask) -> decltype(ask());
  [[nodiscard]] Result<Found> read(const std::string& name, const StateFuture& future);
  [[nodiscard]] Result<Outcome::Kind> write(const Step& step, StateFuture& future);
  [[nodiscard]] Result<void> make_folders();
  [[nodiscard]] Result<void> check_parent(const std::string& parent);

  const StoreAccess access_;
  std::shared_ptr<ZooKeeperSession> session_;
  bool reachable_ = true;
  std::atomic<bool> patient_ = true;
};

}  // namespace meseta::libmesos
