// Group labels are how a task of a group asks for an order, and for a sandbox that it shares.
#pragma once

namespace meseta::api {

// The value names the task of its group that must have finished, or started, before it starts.
inline constexpr const char* kAfterLabel = "meseta.after";
inline constexpr const char* kAfterStartLabel = "meseta.after_start";
inline constexpr const char* kSharedSandboxLabel = "meseta.shared_sandbox";

// Agents ignore labels that they do not know. One that knows these skips this URI, and any other
// fails to fetch it, and so names it.
inline constexpr const char* kGroupLabelsUri = "/meseta/sidecars-and-steps-need-a-newer-agent";

}  // namespace meseta::api
