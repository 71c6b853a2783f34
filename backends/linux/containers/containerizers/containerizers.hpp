// Containerizers are the ways in which an agent runs tasks, in the order in which they are tried.
//
//     mesos      in a container, isolated from others by the isolators of --isolation
//     process    as a plain process; passes on tasks that ask for more
//     docker     by the Docker engine, for tasks that ask for it
//     a module   by a command that the module chooses
//
// A containerizer that lacks a feature that a task asks for passes the task on to the next
// containerizer. If it refuses the task for another reason, the launch fails, because the next
// containerizer would run the task with less isolation.
//
// All containerizers are available for recovery, including those that run no new tasks.
#pragma once

#include <any>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "api/fields/unmet_fields.hpp"
#include "backends/linux/containers/containerizers/containerizer.hpp"
#include "backends/linux/containers/containerizers/docker/request.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

namespace services {
struct Abilities;
}

class Containerizers {
 public:
  // A Factory creates the containerizers of one agent. `init` is the path of meseta-init.
  using Factory = std::function<std::shared_ptr<Containerizers>(Reactor&, const std::string& init)>;

  // Checks the configuration and returns a factory, which then cannot fail. `names` lists the
  // containerizers, as in `mesos,process`. `isolation` lists the isolators, as for
  // Isolation::make().
  [[nodiscard]] static Result<Factory> make(std::string_view names, std::string_view isolation,
                                            const IsolationOptions& options,
                                            const DockerOptions& docker = {});
  [[nodiscard]] static Factory plain_processes();
  // Returns an error if `names` includes `docker`, but meseta-docker is not installed next to
  // `init`, the path of meseta-init.
  [[nodiscard]] static Result<void> check_programs(const std::string& names,
                                                   const std::string& init);

  struct Accepted {
    Containerizer* containerizer = nullptr;
    std::any plan;
  };
  // Returns the first containerizer that accepts the container, with its plan. If none accepts, the
  // error lists the reason of each containerizer that was tried. Any thread may call this function.
  [[nodiscard]] Result<Accepted> prepare(const ContainerConfig& container,
                                         const api::fields::UnmetFields& fields = {}) const;
  // Predicts which containerizer prepare() will choose. Returns null if no containerizer fits, or
  // if the choice depends on the decision of a module.
  [[nodiscard]] const Containerizer* predict(const ContainerConfig& container,
                                             const api::fields::UnmetFields& fields) const;
  // Returns a warning for each thing that the container asks for and that `chosen` ignores. The
  // container does not need to have a sandbox yet.
  [[nodiscard]] std::vector<std::string> warnings(const Containerizer& chosen,
                                                  const ContainerConfig& container,
                                                  const api::fields::UnmetFields& fields) const;
  [[nodiscard]] services::Abilities abilities() const;
  // Returns the containerizer that runs the container recorded in `folder`.
  [[nodiscard]] Containerizer& of(const TaskFolder& folder) const;
  // Returns true if remove_orphans() has anything to do, which is only the case if the `docker`
  // containerizer is enabled. See Containerizer::remove_orphans().
  [[nodiscard]] bool removes_orphans() const { return removes_orphans_; }
  void remove_orphans(const std::string& work) const;
  [[nodiscard]] const NamedVolumeOptions& named_volumes() const { return named_volumes_; }
  // Returns the container description for tasks that have none of their own.
  [[nodiscard]] const api::Container& default_container() const { return default_container_; }

 private:
  [[nodiscard]] Containerizer& named(const std::string& name) const;

  std::vector<std::unique_ptr<Containerizer>> all_;
  std::vector<Containerizer*> enabled_;
  NamedVolumeOptions named_volumes_;
  std::shared_ptr<const Isolation> mesos_isolation_;
  std::shared_ptr<const Isolation> process_isolation_;
  api::Container default_container_;
  bool isolates_gpus_ = false;
  bool limits_disk_ = false;
  bool removes_orphans_ = false;
  bool refuses_agent_pid_namespace_ = false;
};

}  // namespace meseta
