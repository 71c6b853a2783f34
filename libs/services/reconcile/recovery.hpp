// Recovery is what a scheduler does with a state that was restored from a backup, and whose desired
// state may be out of date.
//
//     held --all is as stored, and no time of a schedule has passed--> resumed
//        +--a user resumes it with what runs, or with what was stored--^
//
//  1. While the state is on hold, the scheduler launches, kills and deletes nothing. The only
//     change that it accepts is to stop an unknown instance.
//  2. A run of a job that may have taken place since the backup is not repeated.
//  3. On resuming, the scheduler adopts the unknown instances of the stored services. With
//     `--with stored`, updates then replace these instances. With `--with running`, the number of
//     running instances becomes the desired number, and a service that runs a version which the
//     backup lacks launches nothing until its next `meseta up`.
#pragma once

#include <string>

#include "services/change_facts.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline constexpr const char* kHeldText =
    "it is on hold after a restore, and starts and stops nothing; review the differences in "
    "`meseta ps`, then use `meseta resume --with running` or `meseta resume --with stored`";

// Returns a message that says how the running service differs from the backup, or what cannot be
// verified. Returns an empty string if the service matches the backup.
[[nodiscard]] std::string difference_of(const State& state, const Service& service, Time wall);

// Ends the hold after a restore, and returns the lines to show to the user. `facts.at` must be the
// current wall-clock time.
std::string resume(State& state, Change::Kind kind, const ChangeFacts& facts);

}  // namespace meseta::services
