// Shared data are folders in the first volume (index 0) of one service, the owner, which other
// services mount with the key `data.of`.
//
//  1. Only the owner has the volume among its resources. The other services run on the volume's
//     agent, and refer to the volume by its id.
//  2. The owner creates the volume even while it waits for its dependencies, because they may need
//     the volume first. It chooses an agent that suits all services that share the volume.
//  3. The volume is not deleted while another service or job refers to it.
#pragma once

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

[[nodiscard]] std::string volume_id(const std::string& space, const std::string& service,
                                    const TaskSpec& task, std::uint32_t index,
                                    const std::string& addition = "");

// Returns the names of the other services whose volumes contain folders that the task mounts.
[[nodiscard]] std::vector<std::string> owners_of(const TaskSpec& task);
// Returns the volume with index 0 of the service `owner`, or null if that volume is not ready to be
// shared.
[[nodiscard]] const DataVolume* shared_volume(const State& state, const std::string& owner);
// Returns the volume with index 0 of the service `owner` for a launch, and marks it as used, so
// that it is never deleted as an unused volume. The volume must be ready.
[[nodiscard]] const DataVolume& use_shared_volume(State& state, const std::string& owner);
// Returns a service that is being taken down and still writes to a folder that `task` also writes
// to, or null.
[[nodiscard]] const Service* stopping_writer(const State& state, const Service& service,
                                             const TaskSpec& task);

[[nodiscard]] bool shares_with(const Service& service, const std::string& owner);
// Returns the service whose shared volume `service` cannot use at the moment because the volume is
// being copied, or null.
[[nodiscard]] const Service* paused_owner(const State& state, const Service& service);
[[nodiscard]] bool is_shared(const State& state, const Service& owner);
// Returns the owner's `task` with the resources and constraints of the services that share its data
// added. An agent that fits the result fits all of these services.
[[nodiscard]] TaskSpec with_sharers(const State& state, const Service& owner, TaskSpec task);

[[nodiscard]] Result<void> check_sharing(const std::string& name, const TaskSpec& task,
                                         const std::string& owner, const TaskSpec& of_owner);
// Returns an error if a change from `before` to `state` leaves a service with shared data that it
// cannot use. It is called after each change.
[[nodiscard]] Result<void> check_shared_data(const State& before, const State& state);
// Returns an error if transferring the volume would stop a service that shares it and has
// `at_least`. It is called before a transfer begins.
[[nodiscard]] Result<void> check_sharers_may_stop(const State& state,
                                                  const Change::Subject& subject);
// Returns warnings about related volumes and services that the user may overlook in this transfer.
// Each warning begins with "; ".
[[nodiscard]] std::string transfer_warnings(const State& state, const Service& service,
                                            const Change::Subject& subject, Change::Kind kind);
// Returns a warning if the service will get additional, empty volumes while other services share
// only its first volume. Otherwise returns an empty string.
[[nodiscard]] std::string unshared_volumes_text(const State& state, const Service& service);

// Returns an error if another service still needs the volume that is to be deleted or forgotten. It
// is called before DeleteData and ForgetData.
[[nodiscard]] Result<void> check_unshared(const State& state, Change::Kind kind,
                                          const Change::Subject& subject);

}  // namespace meseta::services
