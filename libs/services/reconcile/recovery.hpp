// Recovery is what a scheduler does with a state from a backup, whose wishes may be out of date.
//
//     held --all is as stored, and no time of a schedule has passed--> resumed
//        +--a user resumes it with what runs, or with what was stored--^
//
//  1. While it is held, it launches, kills and deletes nothing, and takes no change but the end of
//     an unknown instance.
//  2. A run of a job that may have taken place since the backup is not made up.
//  3. A resumption adopts the unknown instances of stored services. With what was stored, updates
//     then replace them. With what runs, their number is the wanted one, and a service that runs a
//     version which the backup lacks launches nothing until its next `meseta up`.
#pragma once

#include <string>

#include "services/change_facts.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline constexpr const char* kHeldText =
    "it is held after a restore, and starts and stops nothing; compare in `meseta ps`, then use "
    "`meseta resume --with running` or `meseta resume --with stored`";

// What differs from the backup, or cannot be known. Empty: nothing.
[[nodiscard]] std::string difference_of(const State& state, const Service& service, Time wall);

// Returns the lines for the user. `facts.at` is the present time.
std::string resume(State& state, Change::Kind kind, const ChangeFacts& facts);

}  // namespace meseta::services
