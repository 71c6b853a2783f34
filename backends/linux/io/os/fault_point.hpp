// A fault point is a place in the code at which a test can kill the agent's process, to check that
// the next agent process recovers.
//
// Each fault point follows a change on the disk or in the kernel. Its name shows the state of the
// task: at the `launch` points the task has no process yet, and from the `start` points onwards it
// has a process.
//
// Only code in the same process can arm a fault point. No command-line option, request or task can
// do so.
#pragma once

#include <string_view>

namespace meseta {

// The fault points in the life of a task, in the order in which the task reaches them.
inline constexpr const char* kFaultPoints[]{
    "launch: sandbox made",
    "launch: folder drafted",  // The task folder is filled but not yet renamed (task_folder.hpp).
    "launch: folder made",    "launch: plan written",
    "start: init spawned",    "start: told",
    "end: asked for",         "end: seen",
    "end: folder put away",   "end: container removed",
    "end: folder removed",
};

// The fault points in creating and destroying a persistent volume, in the order in which they are
// reached.
inline constexpr const char* kVolumeFaultPoints[]{
    "create: asked for",     "create: folder made",    "create: note written",
    "destroy: asked for",    "destroy: entry removed", "destroy: data removed",
    "destroy: note removed",
};

// The fault points in mounting a persistent volume into a running executor, and in unmounting it.
inline constexpr const char* kMountFaultPoints[]{
    "mount: noted",   "mount: prepared",   "mount: attached", "mount: done",
    "unmount: noted", "unmount: detached", "unmount: done",
};

// The fault points in moving a volume to another agent. `filled` comes just before a change of the
// volume's guard (services/volume_guard.hpp), and the other points come just after such a change.
inline constexpr const char* kTransferFaultPoints[]{
    "transfer: sealed",   "transfer: incomplete", "transfer: filled",
    "transfer: complete", "transfer: retired",    "transfer: open",
};

// The fault points in copying a volume (containers/volumes/archive_streams.hpp), on the sending
// side and on the receiving side.
inline constexpr const char* kArchiveFaultPoints[]{
    "send: process started", "send: part sent",      "send: all sent",  "unpack: process started",
    "unpack: part received", "unpack: all received", "unpack: durable",
};

// Marks the place of the fault point `name`. Kills the process if that point is armed.
void fault_point(std::string_view name);

// Arms the fault point `name`. From now on, the first thread that reaches it kills the process with
// SIGKILL.
void arm_fault_point(const char* name);

}  // namespace meseta
