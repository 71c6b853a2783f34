// The addressed namespace is the one namespace that this run of the program has talked to. Each
// command that complain() prints gets its name, wherever the message was written.
#pragma once

#include <string>

namespace meseta::cli {

// Any thread may call both functions.
void note_addressed_namespace(const std::string& space);
// Call it when the command turns out to be about a state folder, after it has looked at namespaces.
void forget_addressed_namespaces();
// Empty if the program has talked to no namespace, or to several.
[[nodiscard]] std::string addressed_namespace();

}  // namespace meseta::cli
