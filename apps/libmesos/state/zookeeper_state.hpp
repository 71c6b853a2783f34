// ZooKeeperState stores a framework's variables in ZooKeeper, so that they survive a restart of the
// framework. For example, Chronos stores its jobs this way.
//
// Operations run in order on a dedicated thread. Operations that are still queued when the object
// is destroyed run as long as a server answers. All functions are thread-safe, and none of them
// blocks.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "libmesos/state/state_future.hpp"

namespace meseta::libmesos {

class StateNodes;

class ZooKeeperState {
 public:
  using Future = std::shared_ptr<StateFuture>;
  struct Options {
    std::string servers;                 // The ZooKeeper servers, as HOST:PORT,...[/ROOT].
    std::chrono::nanoseconds timeout{};  // The ZooKeeper session timeout.
    std::string znode;
    std::string scheme;
    // The credentials as USER:PASSWORD. Empty for no authentication.
    std::optional<std::string> credentials;
  };

  // Validates the options and creates the object, but does not connect yet. Error messages do not
  // quote the options, because an option can contain a password.
  [[nodiscard]] static Result<std::shared_ptr<ZooKeeperState>> open(const Options& options);
  ~ZooKeeperState();
  ZooKeeperState(const ZooKeeperState&) = delete;
  ZooKeeperState& operator=(const ZooKeeperState&) = delete;

  // Reads the variable `name`. If the variable does not exist, the result has an empty value.
  [[nodiscard]] Future fetch(const std::string& name);
  // store() and expunge() change nothing if the uuid in ZooKeeper differs from the uuid of
  // `variable`.
  [[nodiscard]] Future store(const SharedVariable& variable);
  [[nodiscard]] Future expunge(const SharedVariable& variable);
  [[nodiscard]] Future names();

 private:
  using Work = std::function<Result<StateAnswer>(StateNodes&, StateFuture&)>;
  struct Queue;

  explicit ZooKeeperState(std::shared_ptr<Queue> queue);
  [[nodiscard]] Future submit(const std::string& what, std::size_t bytes, Work work);

  const std::shared_ptr<Queue> queue_;
};

}  // namespace meseta::libmesos
