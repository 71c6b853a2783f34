// These functions carry out a user's changes to the volumes of a service: delete, forget, move,
// import and export.
#pragma once

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

[[nodiscard]] bool is_about_data(Change::Kind kind);
// Applies a change for which is_about_data() is true, and returns the message for the user.
[[nodiscard]] Result<std::string> change_data(const State& state, Service& service,
                                              Change::Kind kind, const Change::Subject& subject);

}  // namespace meseta::services
