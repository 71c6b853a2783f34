// ExecutorEnvironment is what an agent tells its executor by environment variables.
#pragma once

#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::libmesos {

struct ExecutorEnvironment {
  std::string endpoint;  // HOST:PORT
  Caller caller;
  std::string agent;
  std::string framework;
  std::string executor;
  Duration recovery_timeout;  // 0: the framework does not checkpoint.
  Duration shutdown_grace;
  bool local = false;  // The process is not the executor's own, so it is never killed.

  // Errors name the variable.
  [[nodiscard]] static Result<ExecutorEnvironment> read();
};

}  // namespace meseta::libmesos
