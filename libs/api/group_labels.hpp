// Group labels are how a task of a group asks for an order, and for a sandbox that it shares.
#pragma once

namespace meseta::api {

// The value names the task of its group that must have finished, or started, before it starts.
inline constexpr const char* kAfterLabel = "meseta.after";
inline constexpr const char* kAfterStartLabel = "meseta.after_start";
inline constexpr const char* kSharedSandboxLabel = "meseta.shared_sandbox";
// The program of the task is started again in its container whenever it fails.
inline constexpr const char* kRestartLabel = "meseta.restart";

// Agents ignore labels that they do not know. One that knows these skips their URI, and any other
// fails to fetch it, and so names it.
inline constexpr const char* kGroupLabelsUri = "/meseta/sidecars-and-steps-need-a-newer-agent";
inline constexpr const char* kRestartLabelUri = "/meseta/restart-of-a-sidecar-needs-a-newer-agent";

}  // namespace meseta::api
