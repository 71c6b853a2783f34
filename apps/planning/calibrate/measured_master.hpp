// MeasuredMaster runs `meseta master` as a child process on the loopback address, with a temporary
// folder. The child is killed when this object is destroyed or the parent process ends.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/temporary_folder.hpp"
#include "engine/base/result.hpp"
#include "engine/base/time.hpp"

namespace meseta::planning {

class MeasuredMaster {
 public:
  // Starts the master, and blocks until it listens on its port.
  [[nodiscard]] static Result<std::unique_ptr<MeasuredMaster>> start();
  ~MeasuredMaster();
  MeasuredMaster(const MeasuredMaster&) = delete;
  MeasuredMaster& operator=(const MeasuredMaster&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_; }

  // Returns the processor time that the master's main thread, which makes the decisions, has used
  // in user space and in the kernel. The value is exact while that thread sleeps.
  [[nodiscard]] Duration cpu_time() const;
  [[nodiscard]] bool is_sleeping() const;

 private:
  explicit MeasuredMaster(std::unique_ptr<TemporaryFolder> folder) : folder_(std::move(folder)) {}

  [[nodiscard]] Result<void> spawn();
  [[nodiscard]] Result<void> read_port();
  [[nodiscard]] std::string thread_file(const char* name) const;

  std::unique_ptr<TemporaryFolder> folder_;
  Descriptor output_;
  int pid_ = 0;
  std::uint16_t port_ = 0;
};

}  // namespace meseta::planning
