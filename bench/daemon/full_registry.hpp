// fill_registry() is the admission of many agents to a registry, without a master.
#pragma once

#include <cstdint>
#include <string>

namespace meseta::bench {

// `place`: the URL of a store, or the work folder of a master.
void fill_registry(const std::string& place, std::uint32_t agents);

}  // namespace meseta::bench
