// Isolation is the list of isolators that an agent uses, in order.
//
// The isolators listed in --isolation plan every container. The other isolators plan only the
// containers that ask for them (requests.hpp).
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
  // Creates the isolators in `names`, a list such as `namespaces/pid,cgroups/mem`. Returns an error
  // if a name is unknown, or if this machine lacks what an isolator needs. An error about `names`
  // begins with `prefix`.
  [[nodiscard]] static Result<std::shared_ptr<const Isolation>> make(
      std::string_view names, const IsolationOptions& options, const std::string& prefix = "");

  // Returns an Isolation that consists only of `isolator`.
  [[nodiscard]] static std::shared_ptr<const Isolation> of(
      std::string name, std::unique_ptr<const Isolator> isolator);

  // Returns an error if the container asks for something essential that no isolator provides.
  [[nodiscard]] Result<void> check(const api::Container& wants) const;
  // Returns a warning for each thing that the container asks for but has to run without. The
  // container does not need to have an owner or a sandbox yet.
  [[nodiscard]] std::vector<std::string> warnings(const ContainerConfig& container) const;
  [[nodiscard]] bool has(std::string_view name) const;
  // Returns the reason why the agent cannot provide `isolator` on request. Returns an empty string
  // if the isolator is available, or if the agent has not tried to create it.
  [[nodiscard]] std::string problem_with(std::string_view isolator) const;
  // Returns true if an isolator can mount volumes into containers.
  [[nodiscard]] bool can_mount() const {
    return has("filesystem/shared") || has("filesystem/linux");
  }
  // Lets the isolators plan the container, and returns the plan. Returns an error if check() fails,
  // or if an isolator refuses what the container asks for.
  [[nodiscard]] Result<ContainerPlan> prepare(const ContainerConfig& container) const;
  [[nodiscard]] std::optional<Limitation> limitation(const ContainerPlan& plan, bool alarmed) const;
  // Creates the plan's network, if it has one, and then lets the modules create their parts. `task`
  // is the path of the task's folder.
  [[nodiscard]] Result<void> connect(const ContainerPlan& plan, const std::string& task) const;
  // Lets the plan's modules remove what they have created, in reverse order.
  [[nodiscard]] Result<void> clean_up(const ContainerPlan& plan) const;
  // Each of the following functions calls the function of the same name on the isolators. See
  // Isolator.
  [[nodiscard]] Result<void> reconnect(const ContainerPlan& plan) const;
  void resize(const ContainerPlan& plan, const ContainerConfig& container) const;
  [[nodiscard]] int alarm_descriptor(const ContainerPlan& plan) const;
  [[nodiscard]] std::shared_ptr<const void> start_sampling(const ContainerPlan& plan) const;
  [[nodiscard]] std::optional<Limitation> inspect(const ContainerPlan& plan) const;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const;
  // Returns the isolator `network/ports`, or null if the agent does not use it.
  [[nodiscard]] std::shared_ptr<const ListeningPorts> listening_ports() const;

 private:
  struct NamedIsolator;
  [[nodiscard]] Result<void> add_on_request(const IsolatorTools& tools);
  [[nodiscard]] bool applies_to(const NamedIsolator& named, const api::Container& wants) const;
  [[nodiscard]] bool lacks_isolator(const ContainerRequest& request,
                                    const api::Container& wants) const;
  [[nodiscard]] std::string requirement_text(std::string_view isolator) const;
  [[nodiscard]] Result<void> connect_network(const ContainerPlan& plan,
                                             const std::string& task) const;

  struct NamedIsolator {
    std::string name;
    std::shared_ptr<const Isolator> isolator;
    bool on_request = false;
  };
  std::vector<NamedIsolator> isolators_;
  // The freezer controller, if it is available. Its cgroup is used to find all processes of a
  // container that has no PID namespace.
  std::optional<Cgroups::Controller> freezer_;
  // Used to enable the cgroup controllers that only some containers need.
  Cgroups cgroups_{"", ""};
  bool networks_defined_ = false;
  // For each isolator that the agent cannot provide on request, the reason.
  std::map<std::string_view, std::string> problems_;
};

// Kills the container's remaining processes, and then removes what the plan has created, in reverse
// order. Processes can remain if meseta-init was killed before it could stop them.
ContainerSteps remove_container(const ContainerPlan& plan);

}  // namespace meseta
