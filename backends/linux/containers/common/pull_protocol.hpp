// The pull protocol is what meseta-init and meseta-pull share beyond the arguments and the plan.
//
// This file is part of both programs, so it uses only the standard library.
#pragma once

namespace meseta::pull_protocol {

// This variable has the path of the task's own configuration of Docker. The file can be missing.
inline constexpr const char* kTaskLoginsVariable = "MESETA_TASK_LOGINS";

// meseta-pull exits with this status if the registry refuses the pull for lack of a login.
inline constexpr int kDeniedStatus = 3;

}  // namespace meseta::pull_protocol
