// The policy of a script makes each decision for which the script defines a function.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/allocator/allocation_policy.hpp"
#include "modules/lua/script.hpp"

namespace meseta::lua {

// Refused if the script has an error, or defines none of the functions.
[[nodiscard]] Result<std::unique_ptr<AllocationPolicy>> make_script_policy(
    const std::string& path, std::string_view text, const ScriptLimits& limits);

}  // namespace meseta::lua
