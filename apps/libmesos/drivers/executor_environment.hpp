// ExecutorEnvironment holds the settings that an agent passes to an executor in environment
// variables.
#pragma once

#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::libmesos {

struct ExecutorEnvironment {
  std::string endpoint;  // The agent's address, as HOST:PORT.
  Caller caller;
  std::string agent;
  std::string framework;
  std::string executor;
  // How long the executor tries to resubscribe after it loses the agent. Zero if the framework does
  // not checkpoint.
  Duration recovery_timeout;
  Duration shutdown_grace;
  // True if MESOS_LOCAL is set. The executor then shares its process with other code, so the driver
  // never kills the process.
  bool local = false;

  // Reads the settings from the environment. An error names the missing or invalid variable.
  [[nodiscard]] static Result<ExecutorEnvironment> read();
};

}  // namespace meseta::libmesos
