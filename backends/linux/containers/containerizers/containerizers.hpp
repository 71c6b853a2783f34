// Containerizers are the ways in which an agent runs tasks, in the order in which they are tried.
//
//     mesos      in a container, isolated from others by the isolators of --isolation
//     process    as a plain process; passes on tasks that ask for more
//     docker     by the Docker engine, for tasks that ask for it
//     a module   by a command that the module chooses
//
// A containerizer that lacks what a task asks for passes it on to the next. What it refuses for
// another reason is refused: the next would run the task with less isolation.
//
// All of them are there for recovery, also those that run no new tasks.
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
  // `init`: path of meseta-init.
  using Factory = std::function<std::shared_ptr<Containerizers>(Reactor&, const std::string& init)>;

  // `names` as in `mesos,process`; `isolation` as in Isolation::make(). Checks all of it, so that
  // the factory cannot fail.
  [[nodiscard]] static Result<Factory> make(std::string_view names, std::string_view isolation,
                                            const IsolationOptions& options,
                                            const DockerOptions& docker = {});
  [[nodiscard]] static Factory plain_processes();
  // Refused: `names` has `docker`, and this installation is without that part.
  [[nodiscard]] static Result<void> check_programs(const std::string& names,
                                                   const std::string& init);

  struct Accepted {
    Containerizer* containerizer = nullptr;
    std::any plan;
  };
  // Refused: says why each containerizer did not take it. Any thread may call it.
  [[nodiscard]] Result<Accepted> prepare(const ContainerConfig& container,
                                         const api::fields::UnmetFields& fields = {}) const;
  // The containerizer that prepare() will choose, if any. Null: a module decides.
  [[nodiscard]] const Containerizer* foresee(const ContainerConfig& container,
                                             const api::fields::UnmetFields& fields) const;
  // About what the container asks for and `chosen` ignores. It needs no sandbox.
  [[nodiscard]] std::vector<std::string> warnings(const Containerizer& chosen,
                                                  const ContainerConfig& container,
                                                  const api::fields::UnmetFields& fields) const;
  [[nodiscard]] services::Abilities abilities() const;
  // The one that runs the container of that folder.
  [[nodiscard]] Containerizer& of(const TaskFolder& folder) const;
  // See Containerizer::sweep(). Without the Docker engine it has nothing to do.
  [[nodiscard]] bool sweeps() const { return sweeps_; }
  void sweep(const std::string& work) const;
  [[nodiscard]] const NamedVolumeOptions& named_volumes() const { return named_volumes_; }
  // What tasks ask for that describe no container.
  [[nodiscard]] const api::Container& default_container() const { return default_container_; }

 private:
  [[nodiscard]] Containerizer& named(const std::string& name) const;

  std::vector<std::unique_ptr<Containerizer>> all_;
  std::vector<Containerizer*> tried_;
  NamedVolumeOptions named_volumes_;
  std::shared_ptr<const Isolation> of_mesos_;
  std::shared_ptr<const Isolation> of_process_;
  api::Container default_container_;
  bool isolates_gpus_ = false;
  bool limits_disk_ = false;
  bool sweeps_ = false;
  bool refuses_agent_pid_namespace_ = false;
};

}  // namespace meseta
