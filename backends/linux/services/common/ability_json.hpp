// These functions convert the abilities of agents to and from JSON. Agents report this JSON to
// their master, and the master serves it at /abilities. docs/reference/conditions.md lists the
// keys.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "services/abilities/abilities.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

// Writes the keys `user`, `has` and `lacks` into the JSON object that `json` currently has open.
void write_abilities(const services::Abilities& abilities, JsonWriter& json);
// Parses an object that write_abilities() has written. Unknown abilities from later releases are
// skipped.
[[nodiscard]] services::Abilities abilities_from(Json object);

void write_quota_limits(const std::vector<services::QuotaLimit>& limits, JsonWriter& json);
// The next two functions parse the page /abilities. Agent ids are converted with FrameworkCodec.
[[nodiscard]] std::vector<services::QuotaLimit> quota_limits_from(Json page);
[[nodiscard]] services::ClusterAbilities cluster_abilities_from(Json page);

}  // namespace meseta
