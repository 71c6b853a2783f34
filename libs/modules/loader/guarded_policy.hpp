// A guarded policy is the allocation policy of a module, made safe for the engine.
//
// Exceptions and invalid ranks become refusals, each refusal is reported, and the module's library
// stays open while the policy exists.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/allocator/allocation_policy.hpp"
#include "modules/loader/loaded_module.hpp"

namespace meseta {

// Called when the policy of this name has failed, so that the defaults apply.
using PolicyFailed = std::function<void(const std::string& policy, const std::string& why)>;

[[nodiscard]] Result<std::unique_ptr<AllocationPolicy>> make_guarded_policy(
    const LoadedModule& from, PolicyFailed failed);

}  // namespace meseta
