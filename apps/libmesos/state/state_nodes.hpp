// StateNodes reads and writes the variables that are stored under one ZooKeeper path. All calls
// block.
//
//   1. A call waits until a server answers or the call's future is cancelled. It keeps waiting even
//      if the ZooKeeper session expires.
//   2. If the response to a write is lost, the call does not report a conflict, but reads the node
//      to learn whether the write succeeded. If other writers have changed the node so that this
//      cannot be determined, the call fails with an error that says so.
//
// Only stop_waiting() is thread-safe.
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
  // Makes current and future calls fail, instead of waiting, when no server is reachable.
  void stop_waiting() { waits_for_server_ = false; }

 private:
  using Step = ZooKeeperSession::Step;
  using Outcome = Coordinator::Outcome;
  struct Found {
    SharedVariable variable;  // The variable in the node. Null if the node does not exist.
    std::int32_t version = -1;
    std::int64_t created_by = 0;
  };

  [[nodiscard]] Result<void> connect();
  template <class Ask>
  auto retry_request(const StateFuture& future, const Ask& ask) -> decltype(ask());
  [[nodiscard]] Result<Found> read(const std::string& name, const StateFuture& future);
  [[nodiscard]] Result<Outcome::Kind> write(const Step& step, StateFuture& future);
  [[nodiscard]] Result<void> make_folders();
  [[nodiscard]] Result<void> check_parent(const std::string& parent);

  const StoreAccess access_;
  std::shared_ptr<ZooKeeperSession> session_;
  bool reachable_ = true;
  std::atomic<bool> waits_for_server_ = true;
};

}  // namespace meseta::libmesos
