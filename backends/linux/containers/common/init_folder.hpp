// InitFolder is what a container's init and the agents leave for each other on the disk.
//
// See init_protocol.hpp for the files.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/containers/common/plan.hpp"
#include "engine/base/result.hpp"

namespace meseta {

// How the init says that a container ended.
struct InitStatus {
  enum class How : std::uint8_t { Exited, Signaled, Unlaunchable };
  How how = How::Exited;
  int code = 0;         // The exit code, or the signal.
  bool killed = false;  // The end was asked for.
  std::string message;  // Why the container could not be launched.
};

// None: the text is not a status.
[[nodiscard]] std::optional<InitStatus> parse_init_status(const std::string& text);

class InitFolder {
 public:
  explicit InitFolder(std::string path) : path_(std::move(path)) {}

  [[nodiscard]] const std::string& path() const { return path_; }

  // Reserves room for the status, so that it can be written even if the disk is full by then.
  [[nodiscard]] Result<void> reserve_status() const;
  [[nodiscard]] Result<void> write_plan(const ContainerPlan& plan) const;
  // Empty if there is none.
  [[nodiscard]] ContainerPlan plan() const;

  // A descriptor that holds the lock. A process that inherits it holds it, too.
  [[nodiscard]] Result<int> lock() const;
  // The init lives, or is being started.
  [[nodiscard]] bool attended() const;
  [[nodiscard]] std::optional<int> pid() const;
  // False: it is a Docker container whose program does not run yet.
  [[nodiscard]] bool runs() const;
  // Of a Docker container in a network of its own. Empty: it has that of the host.
  [[nodiscard]] std::string address() const;
  // The path of the container's network namespace; empty: it has no network of its own.
  [[nodiscard]] std::string network() const;
  [[nodiscard]] std::optional<InitStatus> status() const;

 private:
  std::string path_;
};

}  // namespace meseta
