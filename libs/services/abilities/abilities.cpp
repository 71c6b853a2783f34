#include "services/abilities/abilities.hpp"

#include <array>
#include <utility>

namespace meseta::services {

namespace {

constexpr auto kAbilityTraits = std::to_array<AbilityTraits>({
    {Ability::Docker, "docker", "has no Docker"},
    {Ability::DockerEngine, "docker_engine", "has no Docker engine"},
    {Ability::Images, "images", "cannot run images"},
    {Ability::Mounts, "mounts", "cannot mount folders"},
    {Ability::Networks, "networks", "has no CNI networks"},
    {Ability::PrivateNetwork, "private_network", "has no private network"},
    {Ability::OtherUsers, "other_users", "cannot run tasks as other users"},
    {Ability::Secrets, "secrets", "cannot provide secrets"},
    {Ability::ProcessLimits, "process_limits", "cannot set process limits"},
    {Ability::SharedMemory, "shared_memory", "cannot set the shared memory size"},
    {Ability::MemoryLimit, "memory_limit", "does not limit memory"},
    {Ability::IsolatedCommands, "isolated_commands", "does not enforce limits on plain commands"},
    {Ability::CpuCgroup, "cpu_cgroup", "does not limit CPU use"},
    {Ability::DiskLimit, "disk_limit", "does not limit the size of volumes"},
    {Ability::Conntrack, "conntrack", "cannot move UDP flows away from a stopped instance"},
    {Ability::ImageChecks, "image_checks", "does not run the HEALTHCHECK of images"},
    {Ability::OwnExits, "own_exits", "does not report whether a program exited by itself"},
    {Ability::ProcessCount, "process_count", "does not limit the number of processes"},
    {Ability::HostNames, "host_names", "cannot give a container a host name"},
    {Ability::NetworkParts, "network_parts", "does not isolate networks from each other"},
    {Ability::RegistryLogins, "registry_logins", "cannot keep an image private"},
    {Ability::WorkingDisk, "working_disk", "is degraded"},
});

constexpr bool has_a_row_for_each_ability() {
  for (std::size_t i = 0; i < kAbilityTraits.size(); ++i) {
    if (static_cast<std::size_t>(kAbilityTraits.at(i).ability) != i) return false;
  }
  return kAbilityTraits.back().ability == Ability::WorkingDisk;
}
static_assert(has_a_row_for_each_ability());

}  // namespace

std::span<const AbilityTraits> ability_traits() { return kAbilityTraits; }

const AbilityTraits& traits_of(Ability ability) {
  return kAbilityTraits.at(static_cast<std::size_t>(ability));
}

void Abilities::note(Ability ability, bool is_present, Lack lack) {
  has.erase(ability);
  lacks.erase(ability);
  is_present ? void(has.insert(ability)) : void(lacks.emplace(ability, std::move(lack)));
}

}  // namespace meseta::services
