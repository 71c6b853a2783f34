#include "engine/base/id_lookup.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <vector>

namespace meseta::id_lookup_test {
namespace {

RC_GTEST_PROP(IdLookup, IsLikeAMap, (const std::vector<std::uint16_t>& steps)) {
  IdLookup<AgentId, std::uint16_t> lookup;
  std::map<AgentId, std::uint16_t> map;
  for (const std::uint16_t step : steps) {
    const AgentId id{step % 3U, step / 3U % 16};
    if (step / 48 % 3 == 0) {
      lookup.erase(id);
      map.erase(id);
    } else {
      RC_ASSERT(lookup.insert(id, step) == map.emplace(id, step).second);
    }
    for (std::uint32_t n = 0; n < 48; ++n) {
      const AgentId sought{n % 3, n / 3};
      RC_ASSERT(lookup.contains(sought) == map.contains(sought));
      if (map.contains(sought)) RC_ASSERT(*lookup.find(sought) == map.at(sought));
    }
  }
}

}  // namespace
}  // namespace meseta::id_lookup_test
