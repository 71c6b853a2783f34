// A dry run applies a change to a copy of a namespace's state, so that a client can simulate the
// effect of the change.
#pragma once

#include <string>

#include "backends/linux/services/master/namespace_view.hpp"
#include "services/change_facts.hpp"
#include "services/state.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// Applies `change` to a copy of `before`, and writes the result as JSON, including the keys
// `changes`, `encoding`, `before` and `after`. The values of environment variables and the texts of
// files are removed from both states.
[[nodiscard]] Result<void> write_dry_run(const services::Change& change,
                                         const services::ChangeFacts& facts, services::State before,
                                         const std::vector<UnknownVolume>& unknown,
                                         JsonWriter& json);

}  // namespace meseta
