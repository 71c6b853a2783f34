// The init protocol defines how an agent communicates with "the init", which is the meseta-init
// process of a container.
//
//     meseta-init FOLDER OWNER LIFE OUTPUT PROGRAM ARGUMENT...
//
//   FOLDER   The folder that holds the files listed below.
//   OWNER    The user to run as: `UID:GID:GROUP,...`, or `-` for the agent's user.
//   LIFE     How long the container lives. With `ends PID`, it ends together with the process PID,
//            which has started the init. Agents of earlier versions pass no PID. With
//            `SECONDS@FILE`, the container outlives that process, and ends when no agent has held
//            the lock on FILE for SECONDS.
//   OUTPUT   `BYTES,BYTES`: the maximum sizes of `stdout` and `stderr` (see long_output.hpp). If
//            `,times` follows, descriptors 5 and 6 are their indexes (see output_times.hpp).
//
// FOLDER contains these files:
//
//   plan     How the container is built (plan.hpp). The agent writes it before it starts the init.
//            If the file is missing, the task is a plain process.
//   lock     Locked as long as the init lives, so that the next agent can see that the init runs.
//   pid      The pid of the init. It is written before the task's program starts.
//   status   How the container ended: `exited 0`, `signaled 9` or `unlaunchable WHY`, with the
//            prefix `killed ` if the container was asked to stop. It is written when no process of
//            the container is left.
//   image    What was pulled for the container, as the `layer` and `image_...` lines of a plan.
//   docker   `PROCESS ADDRESS` for a running Docker container: the host pid of its first process,
//            and its IP address if it has its own. Only meseta-docker writes this file.
//   after    A symbolic link whose target says which task of the group this task waits for. While
//            the link exists, the init only pulls the image. The agent renames it to `starting`.
//   starting The renamed link `after`. The init removes it when the program has started.
//   input    A named pipe to the container's terminal, if the container has a terminal.
//   window   A named pipe for changes of that terminal's size, each a `winsize` of ioctl_tty(2).
//
// The init reports its progress to the agent on the report pipe. It writes a line for each step
// that it has begun, with the step's duration in microseconds. If the last step failed, its line
// ends with the reason. The line `started` follows when the program has started:
//
//     isolate 1200
//     pull 0                  only if there is an image to pull
//     fetch 53000 cannot fetch /srv/app.tar: No such file or directory
//
// SIGQUIT makes the init kill the container. SIGTERM makes the init ask the container to stop. If
// SIGTERM is sent by sigqueue(3) with a number, the init also kills the container that many
// milliseconds later, even if no agent is running by then.
//
//     meseta-init exec INIT TIMEOUT PROGRAM ARGUMENT...     see init/exec_in_container.hpp
//     meseta-init exec-file INIT TIMEOUT FILE NAME ARGUMENT...     runs FILE with NAME as argv[0]
//     meseta-init nested INIT OWNER TERMINAL FILE NAME ARGUMENT...     a nested container
//     meseta-init nested-kept FOLDER INIT OWNER ...     a nested container that outlives the agent
//
// An upgraded agent takes over containers whose init is from an older version, so this protocol may
// be extended but not changed.
//
// This file is part of meseta-init, so it uses only the standard library.
#pragma once

namespace meseta::init_protocol {

// The numbers of the file descriptors that the agent opens for meseta-init.
inline constexpr int kReportPipe = 3;
inline constexpr int kLock = 4;
inline constexpr int kOutputTimes = 5;
inline constexpr int kErrorTimes = 6;
// The descriptor on which the meseta-init of a nested container receives changes of the terminal's
// size. A nested container gets this pipe instead of the report pipe, the other descriptors and the
// file `window`.
inline constexpr int kWindowPipe = 3;

// The names of the files in FOLDER, the first argument of meseta-init.
inline constexpr const char* kPlanFile = "/plan";
inline constexpr const char* kLockFile = "/lock";
inline constexpr const char* kPidFile = "/pid";
inline constexpr const char* kStatusFile = "/status";
// This file holds two counters, `RESTARTS MEMORY_KILLS`, for a program that is restarted inside its
// container.
inline constexpr const char* kRestartsFile = "/restarts";
inline constexpr const char* kImageFile = "/image";
inline constexpr const char* kDockerFile = "/docker";
inline constexpr const char* kAfterLink = "/after";
inline constexpr const char* kStartingLink = "/starting";
inline constexpr const char* kInputFile = "/input";
inline constexpr const char* kWindowFile = "/window";
// The suffix of a file's name while the file is being written.
inline constexpr const char* kDraftSuffix = ".new";

// The file at which the container's network namespace is mounted. It is in the folder of the
// container's network (network_folder.hpp).
inline constexpr const char* kNamespaceFile = "/namespace";

// The keywords and the separator in the arguments LIFE and OWNER.
inline constexpr const char* kEndsWithAgent = "ends";
inline constexpr char kLifeLock = '@';
inline constexpr const char* kSameOwner = "-";

// Optional suffixes of the arguments OUTPUT and TIMEOUT, respectively. Earlier versions of
// meseta-init read only the numbers before the suffix.
inline constexpr const char* kWithTimes = ",times";
inline constexpr const char* kOwnOutput = ",own";

// The keywords in the `status` file.
inline constexpr const char* kKilled = "killed";
inline constexpr const char* kExited = "exited";
inline constexpr const char* kSignaled = "signaled";
inline constexpr const char* kUnlaunchable = "unlaunchable";

// The keywords that meseta-init writes to the report pipe.
inline constexpr const char* kSteps[]{"isolate", "pull", "fetch", "execute"};
inline constexpr const char* kStarted = "started";
// meseta-init reports the line `denied 0` after a pull that the registry has refused because a
// login is required.
inline constexpr const char* kDenied = "denied";

// The subcommands of meseta-init, which are passed as the first argument instead of FOLDER. An
// agent that was started before an upgrade still passes kExecLegacy instead of kExec.
inline constexpr const char* kExec = "exec";
inline constexpr const char* kExecLegacy = "beside";
inline constexpr const char* kExecFile = "exec-file";
inline constexpr const char* kNested = "nested";
inline constexpr const char* kNestedKept = "nested-kept";  // See init/nested_keeper.hpp.
inline constexpr const char* kKeepPids = "keep-pids";      // See init/shared_pids.hpp.

}  // namespace meseta::init_protocol
