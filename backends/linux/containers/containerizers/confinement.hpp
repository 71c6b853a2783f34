// Confinement restricts a task that has the label `meseta.confined`, regardless of the agent's
// isolators. Such a task gets no more privileges than Docker grants by default:
//
//     capabilities     Docker's default set without MKNOD and NET_RAW, and no new privileges
//     system calls     those that Docker's default seccomp profile allows
//     files            no other user of the machine can reach the task's sandbox and volumes
//     other sandboxes  hidden from the task, even if their tasks run as the same user
//
// MKNOD is removed because a device file in a volume would outlive the container. NET_RAW is
// removed because raw sockets would show the traffic of other teams in the machine's network. In
// addition, config_of() gives a confined task its own PID and IPC namespaces.
#pragma once

#include "backends/linux/containers/common/config.hpp"

namespace meseta {

// Restricts the capabilities and system calls in `plan` for a confined task. Call this function
// after all isolators have added to the plan. `added` holds extra capabilities, which only an admin
// can grant. A task that has extra capabilities gets no seccomp filter, because the filter would
// prevent their use.
[[nodiscard]] Result<void> confine(ContainerPlan& plan, std::uint64_t added = 0);
// Returns the extra capabilities that the task asks for, with one bit per capability. Returns an
// error if one of them is unknown, or is outside the bounding set of the plan or of the agent.
[[nodiscard]] Result<std::uint64_t> added_capabilities(const api::Container& wants,
                                                       const ContainerPlan& plan);

// Hides the other sandboxes from a confined task that has no image and therefore sees the machine's
// files. An empty tmpfs is mounted over the folders of the agents, and only the task's own sandbox
// is mounted inside it. Does nothing for other tasks.
[[nodiscard]] Result<void> hide_other_sandboxes(const ContainerConfig& container,
                                                ContainerPlan& plan);

// Prevents other users of the machine from entering the folders above a confined container's
// sandbox and volumes. Otherwise root in an image could create a set-uid program there and let
// every user run it. Call this function for every container, because an unconfined container may
// need permission to traverse a folder that is already closed.
[[nodiscard]] Result<void> hide_files(const ContainerConfig& container);
// Prevents other users of the machine from reaching one volume of a confined container, as
// hide_files() does. It can also be called for a volume that is added after the launch.
[[nodiscard]] Result<void> hide_volume(const PlannedVolume& volume, const api::Container& wants,
                                       const std::optional<Owner>& owner);

}  // namespace meseta
