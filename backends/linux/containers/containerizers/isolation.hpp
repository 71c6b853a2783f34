// Isolation is the list of isolators that an agent uses, in order.
//
// The isolators of --isolation plan each container, the others only on request (requests.hpp).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/container_steps.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class ListeningPorts;
struct ContainerRequest;
struct IsolatorTools;

class Isolation {
 public:
  // `names` as in `namespaces/pid,cgroups/mem`. Refused: unknown name, or this computer lacks what
  // the isolator needs. An error about `names` begins with `prefix`.
  [[nodiscard]] static Result<std::shared_ptr<const Isolation>> make(
      std::string_view names, const IsolationOptions& options, const std::string& prefix = "");

  // With this isolator alone.
  [[nodiscard]] static std::shared_ptr<const Isolation> of(
      std::string name, std::unique_ptr<const Isolator> isolator);

  // Refused: no isolator provides something that the container asks for.
  [[nodiscard]] Result<void> check(const api::Container& wants) const;
  // What the container asks for and runs without. It needs no owner and no sandbox.
  [[nodiscard]] std::vector<std::string> warnings(const ContainerConfig& container) const;
  [[nodiscard]] bool has(std::string_view name) const;
  // Returns why the agent cannot provide the isolator on request. Empty: it has not tried to.
  [[nodiscard]] std::string obstacle_to(std::string_view isolator) const;
  // Whether containers can have volumes.
  [[nodiscard]] bool mounts() const { return has("filesystem/shared") || has("filesystem/linux"); }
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
  struct Named;
  [[nodiscard]] Result<void> add_on_request(const IsolatorTools& tools);
  [[nodiscard]] bool plans(const Named& named, const api::Container& wants) const;
  [[nodiscard]] bool lacks(const ContainerRequest& request, const api::Container& wants) const;
  [[nodiscard]] std::string need_of(std::string_view isolator) const;
  [[nodiscard]] Result<void> connect_network(const ContainerPlan& plan,
                                             const std::string& task) const;

  struct Named {
    std::string name;
    std::shared_ptr<const Isolator> isolator;
    bool on_request = false;
  };
  std::vector<Named> isolators_;
  // Finds all processes of a container that has no namespace of processes.
  std::optional<Cgroups::Controller> freezer_;
  Cgroups cgroups_{"", ""};  // For the controllers that only some containers need.
  bool networks_defined_ = false;
  // Why the agent cannot provide an isolator on request.
  std::map<std::string_view, std::string> obstacles_;
};

// Removes what was made by the plan, in reverse order, after ending processes that are left: an
// init that was killed could not end them.
ContainerSteps remove_container(const ContainerPlan& plan);

}  // namespace meseta
