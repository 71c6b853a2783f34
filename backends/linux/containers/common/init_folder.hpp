// InitFolder reads and writes the files through which the agent and the meseta-init of a container
// exchange state.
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

// InitStatus says how a container ended, as recorded by its meseta-init.
struct InitStatus {
  enum class How : std::uint8_t { Exited, Signaled, Unlaunchable };
  How how = How::Exited;
  int code = 0;         // The exit code, or the number of the signal that ended the program.
  bool killed = false;  // True if the container was asked to stop.
  std::string message;  // The reason why the container could not be launched.
};

// Parses the text of the `status` file. Returns nullopt if the text is not a valid status.
[[nodiscard]] std::optional<InitStatus> parse_init_status(const std::string& text);

class InitFolder {
 public:
  explicit InitFolder(std::string path) : path_(std::move(path)) {}

  [[nodiscard]] const std::string& path() const { return path_; }

  // Reserves disk space for the `status` file, so that meseta-init can write it even if the disk is
  // full by then.
  [[nodiscard]] Result<void> reserve_status() const;
  [[nodiscard]] Result<void> write_plan(const ContainerPlan& plan) const;
  // Returns the stored plan, or an empty plan if the file is missing or invalid.
  [[nodiscard]] ContainerPlan plan() const;

  // Locks the folder and returns a descriptor that holds the lock. A process that inherits the
  // descriptor also holds the lock.
  [[nodiscard]] Result<int> lock() const;
  // Returns true if the container's meseta-init is running or is being started.
  [[nodiscard]] bool has_live_init() const;
  [[nodiscard]] std::optional<int> pid() const;
  // Returns false if the task's program has not started yet, because it waits for another task of
  // its group or because its Docker container is still being created. Returns true otherwise.
  [[nodiscard]] bool has_program_started() const;
  // Returns the IP address of a Docker container that has its own network. Returns an empty string
  // if the container uses the host's address.
  [[nodiscard]] std::string address() const;
  // Returns the path of the container's network namespace, or an empty string if the container has
  // no network of its own.
  [[nodiscard]] std::string network() const;
  [[nodiscard]] std::optional<InitStatus> status() const;

 private:
  std::string path_;
};

}  // namespace meseta
