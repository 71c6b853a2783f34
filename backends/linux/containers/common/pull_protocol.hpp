// The pull protocol consists of the constants on which meseta-init and meseta-pull agree, in
// addition to the arguments and the plan.
//
// This file is part of both programs, so it uses only the standard library.
#pragma once

namespace meseta::pull_protocol {

// This environment variable holds the path of the task's own Docker configuration. The file may not
// exist.
inline constexpr const char* kTaskLoginsVariable = "MESETA_TASK_LOGINS";

// meseta-pull exits with this status if the registry refuses the pull for lack of a login.
inline constexpr int kDeniedStatus = 3;

}  // namespace meseta::pull_protocol
