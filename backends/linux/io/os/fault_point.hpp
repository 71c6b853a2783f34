// A fault point is a step after which a test can kill the agent's process, to check that the next
// process takes over.
//
// Each is at a place where something on the disk or in the kernel has just changed. Its name tells
// the state of the task: at `launch` it has no process yet, from `start` on it has one.
//
// Only code in the same process can arm a fault point. No option, request or task can.
#pragma once

#include <string_view>

namespace meseta {

// All fault points, in the order in which a task reaches them.
inline constexpr const char* kFaultPoints[]{
    "launch: sandbox made",
    "launch: folder drafted",  // See task_folder.hpp.
    "launch: folder made",    "launch: plan written",
    "start: init spawned",    "start: told",
    "end: asked for",         "end: seen",
    "end: folder put away",   "end: container removed",
    "end: folder removed",
};

// Those of a persistent volume, in the order of its life.
inline constexpr const char* kVolumeFaultPoints[]{
    "create: asked for",     "create: folder made",    "create: note written",
    "destroy: asked for",    "destroy: entry removed", "destroy: data removed",
    "destroy: note removed",
};

// Those of a persistent volume that a running executor gets and loses.
inline constexpr const char* kMountFaultPoints[]{
    "mount: noted",   "mount: prepared",   "mount: attached", "mount: done",
    "unmount: noted", "unmount: detached", "unmount: done",
};

// Those of a move, after each change of a guard (services/volume_guard.hpp) and before one.
inline constexpr const char* kTransferFaultPoints[]{
    "transfer: sealed",   "transfer: incomplete", "transfer: filled",
    "transfer: complete", "transfer: retired",    "transfer: open",
};

// Those of a copy of a volume (containers/volumes/archive_streams.hpp), on its two sides.
inline constexpr const char* kArchiveFaultPoints[]{
    "send: process started", "send: part sent",      "send: all sent",  "unpack: process started",
    "unpack: part received", "unpack: all received", "unpack: durable",
};

// Marks the place of a fault point.
void fault_point(std::string_view name);

// The first thread that reaches the fault point from now on kills the process (SIGKILL).
void arm_fault_point(const char* name);

}  // namespace meseta
