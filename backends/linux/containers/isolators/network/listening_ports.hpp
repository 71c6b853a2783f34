// `network/ports` is the isolator that finds containers which listen on TCP ports that they do not
// own. It is for containers in the host's network.
//
// The kernel lists the sockets that listen. A socket belongs to a container if a process below the
// container's init has it open. PortWatch asks at intervals, for all containers at once.
#pragma once

#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class ListeningPorts final : public Isolator {
 public:
  [[nodiscard]] static Result<std::unique_ptr<const Isolator>> make(
      const PortWatchOptions& options);
  explicit ListeningPorts(PortWatchOptions options) : options_(std::move(options)) {}

  // Comes after the isolators that give a container a network of its own.
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

  [[nodiscard]] const PortWatchOptions& options() const { return options_; }

  // Both are by the pid of a container's init.
  using Containers = std::map<int, InitFolder>;
  using Violations = std::map<int, Limitation>;
  [[nodiscard]] Result<Violations> find_violations(const Containers& containers) const;

 private:
  [[nodiscard]] Ranges checked_ports() const;

  PortWatchOptions options_;
};

}  // namespace meseta
