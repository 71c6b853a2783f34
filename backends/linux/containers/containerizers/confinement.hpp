// Confinement is what a task with the label `meseta.confined` gets, whatever the agent's isolators
// are: no more than Docker gives by default.
//
//     capabilities     Docker's, without MKNOD and NET_RAW, and no new privileges
//     system calls     as in Docker's default seccomp profile
//     files            no other user of the machine reaches its sandbox and its volumes
//     other sandboxes  it sees none, even of tasks that run as its own user
//
// A device file in a volume would outlast the container, and raw sockets would show the traffic of
// other teams in the machine's network. config_of() adds namespaces of processes and of memory.
#pragma once

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

// For the containerizers that run a plan, after all isolators. A task with `added`
// capabilities, which only an admin grants, gets no filter, as that would forbid their use.
[[nodiscard]] Result<void> confine(ContainerPlan& plan, std::uint64_t added = 0);
// The capabilities that the task adds, a bit each. Refused if the plan or the agent lacks one.
[[nodiscard]] Result<std::uint64_t> added_capabilities(const api::Container& wants,
                                                       const ContainerPlan& plan);

// A task without an image sees the machine's files. This puts an empty folder over those of the
// agents, and mounts only the task's own sandbox in it. It does nothing for other tasks.
[[nodiscard]] Result<void> hide_other_sandboxes(const ContainerConfig& container,
                                                ContainerPlan& plan);

// Root in an image can make a set-uid program in its folders, and open these to all. So this closes
// the folders above them. Call it for each container, as others may need to pass there.
[[nodiscard]] Result<void> hide_files(const ContainerConfig& container);
// The same for one volume, also if it comes later.
[[nodiscard]] Result<void> hide_volume(const PlannedVolume& volume, const api::Container& wants,
                                       const std::optional<Owner>& owner);

}  // namespace meseta
