// Shared data are the folders in the first volume of one service, which others name by `data.of`.
//
//  1. Only the owner has the volume in its resources. The others run on its agent, and name it.
//  2. The owner makes the volume even while it waits for others, as those may need it first. It
//     chooses an agent that suits them all.
//  3. The volume is not deleted while another service or job names it.
#pragma once

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

[[nodiscard]] std::string volume_id(const std::string& space, const std::string& service,
                                    const TaskSpec& task, std::uint32_t index,
                                    const std::string& addition = "");

// The other services in whose volumes the task has folders.
[[nodiscard]] std::vector<std::string> owners_of(const TaskSpec& task);
// Returns the first volume of the owner, or null if it is not ready.
[[nodiscard]] const DataVolume* shared_volume(const State& state, const std::string& owner);
// Returns that volume for a launch, after which it is never given up as unused. It must be ready.
[[nodiscard]] const DataVolume& use_shared_volume(State& state, const std::string& owner);
// Returns a removed service that still writes to a folder to which the task writes, or null.
[[nodiscard]] const Service* stopping_writer(const State& state, const Service& service,
                                             const TaskSpec& task);

[[nodiscard]] bool shares_with(const Service& service, const std::string& owner);
// The owner whose volume the service cannot use now, as it is being copied. Null: there is none.
[[nodiscard]] const Service* paused_owner(const State& state, const Service& service);
[[nodiscard]] bool is_shared(const State& state, const Service& owner);
// `task` of the owner, with the resources and constraints of the services that share its data.
[[nodiscard]] TaskSpec with_sharers(const State& state, const Service& owner, TaskSpec task);

[[nodiscard]] Result<void> check_sharing(const std::string& name, const TaskSpec& task,
                                         const std::string& owner, const TaskSpec& of_owner);
// After each change.
[[nodiscard]] Result<void> check_shared_data(const State& before, const State& state);
// Before a transfer.
[[nodiscard]] Result<void> check_sharers_may_stop(const State& state,
                                                  const Change::Subject& subject);
// Returns warnings about the other volumes that a transfer does not include, each after "; ".
[[nodiscard]] std::string beyond_transfer(const State& state, const Service& service,
                                          const Change::Subject& subject, Change::Kind kind);
// Returns a warning if the service will get further volumes while others share its first one.
[[nodiscard]] std::string unshared_volumes_text(const State& state, const Service& service);

// Before DeleteData and ForgetData.
[[nodiscard]] Result<void> check_unshared(const State& state, Change::Kind kind,
                                          const Change::Subject& subject);

}  // namespace meseta::services
