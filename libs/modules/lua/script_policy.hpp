// make_script_policy() creates an allocation policy from a Lua script. The policy makes each
// decision for which the script defines a function.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "engine/allocator/allocation_policy.hpp"
#include "modules/lua/script.hpp"

namespace meseta::lua {

// Returns an error if the script fails to load, or defines none of the functions rank_client,
// rank_agent, rank_victim and admits.
[[nodiscard]] Result<std::unique_ptr<AllocationPolicy>> make_script_policy(
    const std::string& path, std::string_view text, const ScriptLimits& limits);

}  // namespace meseta::lua
