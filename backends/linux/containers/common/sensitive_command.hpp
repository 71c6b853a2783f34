// kSensitiveCommandVariable is how an agent tells meseta-init that the task's command is sensitive.
//
// The init then does not quote the command in its messages, which it writes to disk. The task does
// not get the variable.
//
// Part of meseta-init: standard library only.
#pragma once

namespace meseta {

inline constexpr const char* kSensitiveCommandVariable = "MESETA_SENSITIVE_COMMAND";

}  // namespace meseta
