// This file reports what the containerizers of an agent can do, as the abilities that
// services/abilities/abilities.hpp defines.
#include <unistd.h>

#include <algorithm>

#include "backends/linux/containers/containerizers/containerizers.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

services::Abilities Containerizers::abilities() const {
  using services::Ability;
  const auto place_of = [&](std::string_view name) {
    return std::ranges::find(enabled_, name, &Containerizer::name);
  };
  const bool has_mesos = place_of("mesos") != enabled_.end();
  services::Abilities all;
  all.note(Ability::Docker, place_of("docker") != enabled_.end(),
           {"--containerizers does not include docker",
            "install Docker, and set --containerizers=docker,mesos"});
  all.note(Ability::DiskLimit, limits_disk_,
           {"its agent runs without disk/du or without --enforce-container-disk-quota",
            "add disk/du to --isolation, and set --enforce-container-disk-quota"});
  // A module can run a task in any way, so with a module the remaining abilities are left unknown.
  const auto is_module = [](const Containerizer* one) {
    return api::fields::column_named(one->name()) == api::fields::Column::Module;
  };
  if (std::ranges::any_of(enabled_, is_module)) return all;
  all.has.insert({Ability::ImageChecks, Ability::OwnExits});
  const auto note = [&](Ability ability, bool has, const std::string& isolator) {
    if (!has_mesos) {
      return all.note(ability, false,
                      {"--containerizers does not include mesos", "add mesos to --containerizers"});
    }
    if (geteuid() != 0 && isolator != "posix/rlimits") {
      return all.note(
          ability, has,
          {isolator + " needs root",
           "run an agent as root" +
               (isolator.starts_with("cgroups/") ? " with --isolation=" + isolator : "")});
    }
    const std::string problem = mesos_isolation_->problem_with(isolator);
    all.note(ability, has,
             {problem.empty() ? "--isolation does not include " + isolator : problem,
              problem.empty() ? "add " + isolator + " to an agent's --isolation" : ""});
  };
  note(Ability::Mounts, mesos_isolation_->can_mount(), "filesystem/shared");
  for (const auto& [ability, isolator] : {std::pair{Ability::Images, "filesystem/linux"},
                                          {Ability::Networks, "network/cni"},
                                          {Ability::ProcessLimits, "posix/rlimits"},
                                          {Ability::SharedMemory, "namespaces/ipc"},
                                          {Ability::MemoryLimit, "cgroups/mem"},
                                          {Ability::CpuCgroup, "cgroups/cpu"},
                                          {Ability::ProcessCount, "cgroups/pids"},
                                          {Ability::HostNames, "namespaces/uts"}})
    note(ability, mesos_isolation_->has(isolator), isolator);
  all.note(
      Ability::IsolatedCommands, !has_mesos || place_of("mesos") < place_of("process"),
      {"process comes before mesos in --containerizers", "put mesos first in --containerizers"});
  return all;
}

}  // namespace meseta
