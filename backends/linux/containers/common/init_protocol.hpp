// The init protocol is how an agent and the meseta-init of a container talk to each other.
//
//     meseta-init FOLDER OWNER LIFE OUTPUT PROGRAM ARGUMENT...
//
//   FOLDER   folder of the files below
//   OWNER    `UID:GID:GROUP,...` to run as; `-`: the user of the agent
//   LIFE     `ends PID`: the container ends with the process that started its init, which has this
//            id. Agents of earlier versions name no id. `SECONDS@FILE`: it goes on, and ends when
//            no agent has held the lock of FILE for so long
//   OUTPUT   `BYTES,BYTES`: largest size of `stdout` and of `stderr` (see long_output.hpp). If
//            `,times` follows, descriptors 5 and 6 are their indexes (see output_times.hpp)
//
// In FOLDER there are:
//
//   plan     how the container is made (plan.hpp). Written by the agent before it starts the init.
//            No file: the task is a plain process
//   lock     locked as long as the init lives, so that the next agent knows that it is there
//   pid      of the init. Written before the program runs
//   status   how the container ended: `exited 0`, `signaled 9` or `unlaunchable WHY`, after
//            `killed ` if the end was asked for. Written when none of its processes is left
//   image    what was pulled for the container: `layer` and `image_...` lines of a plan
//   docker   `PROCESS ADDRESS` of a Docker container that runs: the id of its first process on the
//            host, and its address, if it has one of its own. Written by meseta-docker only
//   after    a link whose text says which task of its group it waits for. While it is there, the
//            init does no more than pull the image. The agent renames it to `starting`
//   starting removed by the init when the program runs
//   input    a named pipe to the container's terminal, if it has one
//   window   a named pipe for changes of that terminal's size, each a `winsize` of ioctl_tty(2)
//
// The agent reads the report pipe: a line for each step that has begun, with its microseconds, and
// after the last one why it failed, if it did. `started` follows when the program runs:
//
//     isolate 1200
//     pull 0                  only if there is an image to pull
//     fetch 53000 cannot fetch /srv/app.tar: No such file or directory
//
// SIGQUIT ends the container. SIGTERM asks it to end; sent by sigqueue(3) with a number, it ends
// the container that many milliseconds later, even if no agent is left.
//
//     meseta-init exec INIT TIMEOUT PROGRAM ARGUMENT...     see init/exec_in_container.hpp
//     meseta-init exec-file INIT TIMEOUT FILE NAME ARGUMENT...     runs FILE, which is told NAME
//     meseta-init nested INIT OWNER TERMINAL FILE NAME ARGUMENT...     a nested container
//     meseta-init nested-kept FOLDER INIT OWNER ...     a nested container that outlives the agent
//
// An agent takes over containers whose init is older, so what is here can only grow.
//
// Part of meseta-init: standard library only.
#pragma once

namespace meseta::init_protocol {

// Descriptors that the agent opens for the init.
inline constexpr int kReportPipe = 3;
inline constexpr int kLock = 4;
inline constexpr int kOutputTimes = 5;
inline constexpr int kErrorTimes = 6;
inline constexpr int kWindowPipe = 3;  // Of a nested container, instead of those and `window`.

// Files in FOLDER.
inline constexpr const char* kPlanFile = "/plan";
inline constexpr const char* kLockFile = "/lock";
inline constexpr const char* kPidFile = "/pid";
inline constexpr const char* kStatusFile = "/status";
// `RESTARTS MEMORY_KILLS`, of a program that starts again in its container.
inline constexpr const char* kRestartsFile = "/restarts";
inline constexpr const char* kImageFile = "/image";
inline constexpr const char* kDockerFile = "/docker";
inline constexpr const char* kAfterLink = "/after";
inline constexpr const char* kStartingLink = "/starting";
inline constexpr const char* kInputFile = "/input";
inline constexpr const char* kWindowFile = "/window";
inline constexpr const char* kDraft = ".new";  // Follows the name of a file that is being written.

// In the folder of the container's network (network_folder.hpp).
inline constexpr const char* kNamespaceFile = "/namespace";

// LIFE and OWNER.
inline constexpr const char* kEndsWithAgent = "ends";
inline constexpr char kLifeLock = '@';
inline constexpr const char* kSameOwner = "-";

// Endings of OUTPUT and of TIMEOUT. Earlier versions read only the numbers before them.
inline constexpr const char* kWithTimes = ",times";
inline constexpr const char* kOwnOutput = ",own";

// Words of the status.
inline constexpr const char* kKilled = "killed";
inline constexpr const char* kExited = "exited";
inline constexpr const char* kSignaled = "signaled";
inline constexpr const char* kUnlaunchable = "unlaunchable";

// Words on the report pipe.
inline constexpr const char* kSteps[]{"isolate", "pull", "fetch", "execute"};
inline constexpr const char* kStarted = "started";
// The line `denied 0` follows a pull that the registry has refused for lack of a login.
inline constexpr const char* kDenied = "denied";

// The first argument, instead of FOLDER. Agents that started before an upgrade say the older word.
inline constexpr const char* kExec = "exec";
inline constexpr const char* kExecOlder = "beside";
inline constexpr const char* kExecFile = "exec-file";
inline constexpr const char* kNested = "nested";
inline constexpr const char* kNestedKept = "nested-kept";  // See init/nested_keeper.hpp.
inline constexpr const char* kKeepPids = "keep-pids";      // See init/shared_pids.hpp.

}  // namespace meseta::init_protocol
