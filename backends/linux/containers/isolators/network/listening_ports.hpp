// The isolator `network/ports` finds containers that listen on TCP ports which were not allocated
// to them. It applies to containers that use the host's network.
//
// The kernel provides the list of listening sockets. A socket belongs to a container if a
// descendant of the container's init has it open. PortWatch runs the check periodically, for all
// containers at once.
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

  // Records the container's ports in the plan. It must run after the isolators that give a
  // container its own network.
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;

  [[nodiscard]] const PortWatchOptions& options() const { return options_; }

  // The key of both maps is the pid of a container's init.
  using Containers = std::map<int, InitFolder>;
  using Violations = std::map<int, Limitation>;
  [[nodiscard]] Result<Violations> find_violations(const Containers& containers) const;

 private:
  [[nodiscard]] Ranges checked_ports() const;

  PortWatchOptions options_;
};

}  // namespace meseta
