// The JSON of abilities is what an agent reports to its master, and what the master's page
// /abilities answers. docs/reference/conditions.md lists the keys.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

// Writes the keys `user`, `has` and `lacks` into an object that is open.
void write_abilities(const services::Abilities& abilities, JsonWriter& json);
// It skips the abilities of later releases.
[[nodiscard]] services::Abilities abilities_from(Json object);

void write_quota_limits(const std::vector<services::QuotaLimit>& limits, JsonWriter& json);
// The next two functions parse the page /abilities. FrameworkCodec supplies the ids of agents.
[[nodiscard]] std::vector<services::QuotaLimit> quota_limits_from(Json page);
[[nodiscard]] services::ClusterAbilities cluster_abilities_from(Json page);

}  // namespace meseta
