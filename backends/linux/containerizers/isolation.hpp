// Isolation is the list of isolators that an agent uses, in order.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "backends/linux/container/cgroups.hpp"
#include "backends/linux/container/container_steps.hpp"
#include "backends/linux/container/isolator.hpp"

namespace meseta {

class ListeningPorts;

class Isolation {
 public:
  // `names` as in `namespaces/pid,cgroups/mem`. Refused: unknown name, or this computer lacks what
  // the isolator needs.
  [[nodiscard]] static Result<std::shared_ptr<const Isolation>> make(
      std::string_view names, const IsolationOptions& options);

  // With this isolator alone.
  [[nodiscard]] static std::shared_ptr<const Isolation> of(
      std::string name, std::unique_ptr<const Isolator> isolator);

  // Refused: no isolator provides something that the container asks for.
  [[nodiscard]] Result<void> check(const api::Container& wants) const;
  // Refused: as check(), or an isolator refuses what the container asks for.
  [[nodiscard]] Result<ContainerPlan> prepare(const ContainerConfig& container) const;
  [[nodiscard]] std::optional<Limitation> limitation(const ContainerPlan& plan, bool alarmed) const;
  // Makes the network of the plan, if it has one, and then what modules make. `task`: the path of
  // the task's folder.
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan, const std::string& task) const;
  // Lets the modules of the plan remove what they have made, in reverse order.
  [[nodiscard]] Result<void> clean_up(const ContainerPlan& plan) const;
  // See Isolator.
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const;
  void resize(const ContainerPlan& plan, const ContainerConfig& container) const;
  [[nodiscard]] int alarm(const ContainerPlan& plan) const;
  [[nodiscard]] std::shared_ptr<const void> count(const ContainerPlan& plan) const;
  [[nodiscard]] std::optional<Limitation> inspect(const ContainerPlan& plan) const;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const;
  // The isolator `network/ports`, or null.
  [[nodiscard]] std::shared_ptr<const ListeningPorts> listening_ports() const;

 private:
  [[nodiscard]] Result<void> check_group(const ContainerConfig& container) const;
  [[nodiscard]] Result<void> connect_network(const ContainerPlan& plan,
                                             const std::string& task) const;
  [[nodiscard]] bool has(std::string_view name) const;

  struct Named {
    std::string name;
    std::shared_ptr<const Isolator> isolator;
  };
  std::vector<Named> isolators_;
  // Finds all processes of a container that has no namespace of processes.
  std::optional<Cgroups::Controller> freezer_;
  bool networks_defined_ = false;  // An agent without CNI networks ignores the names of networks.
};

// Removes what was made by the plan, in reverse order, after ending processes that are left: an
// init that was killed could not end them.
ContainerSteps remove_container(const ContainerPlan& plan);

}  // namespace meseta
