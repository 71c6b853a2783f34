// make_guarded_policy() wraps the allocation policy of a module, so that the engine can call it
// safely.
//
// The wrapper turns exceptions and invalid ranks into errors, reports each error, and keeps the
// module's library loaded while the policy exists.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "engine/allocator/allocation_policy.hpp"
#include "modules/loader/loaded_module.hpp"

namespace meseta {

// A callback that reports that a call of the named policy has failed. The default policy then makes
// that decision.
using PolicyFailed = std::function<void(const std::string& policy, const std::string& why)>;

[[nodiscard]] Result<std::unique_ptr<AllocationPolicy>> make_guarded_policy(
    const LoadedModule& from, PolicyFailed failed);

}  // namespace meseta
