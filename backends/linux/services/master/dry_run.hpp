// A dry run is a change that is made to a copy of a state, so that a client can simulate it.
#pragma once

#include <string>

#include "backends/linux/services/master/namespace_view.hpp"
#include "services/change_facts.hpp"
#include "services/state.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// Writes the keys `changes`, `encoding`, `before` and `after`.
// The states have neither values of variables nor texts of files.
[[nodiscard]] Result<void> write_dry_run(const services::Change& change,
                                         const services::ChangeFacts& facts, services::State before,
                                         const std::vector<UnknownVolume>& unknown,
                                         JsonWriter& json);

}  // namespace meseta
