// kSensitiveCommandVariable is the environment variable by which an agent tells meseta-init that
// the task's command is sensitive.
//
// meseta-init then does not quote the command in its messages, which are written to disk. The task
// does not get the variable.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

namespace meseta {

inline constexpr const char* kSensitiveCommandVariable = "MESETA_SENSITIVE_COMMAND";

}  // namespace meseta
