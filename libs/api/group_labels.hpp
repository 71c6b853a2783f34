// Group labels are task labels with which the tasks of a task group request a start order and a
// shared sandbox.
#pragma once

namespace meseta::api {

// The value names another task of the same group. The labeled task starts only after that task has
// finished (kAfterLabel) or has started (kAfterStartLabel).
inline constexpr const char* kAfterLabel = "meseta.after";
inline constexpr const char* kAfterStartLabel = "meseta.after_start";
inline constexpr const char* kSharedSandboxLabel = "meseta.shared_sandbox";
// A task with this label has its program restarted in the same container whenever the program
// fails.
inline constexpr const char* kRestartLabel = "meseta.restart";

// A task that uses the group labels also lists one of these fake URIs, because agents ignore labels
// that they do not know. An agent that knows the labels skips the URI. An older agent fails to
// fetch the URI and shows it in the error.
inline constexpr const char* kGroupLabelsUri = "/meseta/sidecars-and-steps-need-a-newer-agent";
inline constexpr const char* kRestartLabelUri = "/meseta/restart-of-a-sidecar-needs-a-newer-agent";

}  // namespace meseta::api
