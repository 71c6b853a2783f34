// The addressed namespace is the namespace to which this process has sent requests, if there is
// exactly one. complain() adds `-n NAMESPACE` to the commands that an error message suggests, so
// the code that writes the message does not need to know the namespace.
#pragma once

#include <string>

namespace meseta::cli {

// Records that this process has sent a request to the namespace `space`. All functions in this file
// are thread-safe.
void note_addressed_namespace(const std::string& space);
// Clears the recorded namespaces. Call this when a command has looked at namespaces and then finds
// that it acts on a state folder instead.
void forget_addressed_namespaces();
// Returns the only namespace to which this process has sent requests. Returns an empty string if
// there is none, or more than one.
[[nodiscard]] std::string addressed_namespace();

}  // namespace meseta::cli
