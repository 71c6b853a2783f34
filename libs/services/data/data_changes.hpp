// The changes of data are what a user can do to the volumes of a service.
#pragma once

#include <string>

#include "services/change.hpp"
#include "services/state.hpp"

namespace meseta::services {

[[nodiscard]] bool is_about_data(Change::Kind kind);
// Makes a change for which is_about_data() holds, and returns what it tells the user.
[[nodiscard]] Result<std::string> change_data(const State& state, Service& service,
                                              Change::Kind kind, const Change::Subject& subject);

}  // namespace meseta::services
