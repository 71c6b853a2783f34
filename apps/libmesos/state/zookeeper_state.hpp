// ZooKeeperState is where a framework keeps variables that outlive it, as Chronos does its jobs.
//
// Operations run in order, on a thread of its own. Those that wait at its destruction still run if
// a server answers. All functions are thread-safe, and none blocks.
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
    std::string servers;                 // HOST:PORT,...[/ROOT]
    std::chrono::nanoseconds timeout{};  // Of a session.
    std::string znode;
    std::string scheme;
    std::optional<std::string> credentials;  // USER:PASSWORD
  };

  // Does not connect yet. Errors repeat no option, as one can have a password.
  [[nodiscard]] static Result<std::shared_ptr<ZooKeeperState>> open(const Options& options);
  ~ZooKeeperState();
  ZooKeeperState(const ZooKeeperState&) = delete;
  ZooKeeperState& operator=(const ZooKeeperState&) = delete;

  // A missing variable is empty.
  [[nodiscard]] Future fetch(const std::string& name);
  // These two change nothing if the node has another uuid than the variable.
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
