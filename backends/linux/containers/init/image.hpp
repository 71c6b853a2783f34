// These functions pull a container's image before its root is mounted, and apply the image's
// configuration to the program: variables, entrypoint, working folder, user and stop signal.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/containers/init/progress.hpp"

namespace meseta::init {

// Runs the plan's pull command, and adds the layers and configuration that it prints to `plan`.
// Also saves them in the container's `folder`, for programs that are run in the container later.
void pull_image(const std::string& folder, ContainerPlan& plan, const Progress& progress,
                const ErrorPipe& errors);
// Adds the layers and configuration that pull_image() saved in `folder` to `plan`. Does nothing if
// none were saved.
void read_image(const std::string& folder, ContainerPlan& plan);

// Returns the user that the container's programs run as. The image's user applies only if the
// requested user `owner` is root, so that an image can never give a task more privileges.
[[nodiscard]] Ids user_of(const ContainerPlan& plan, const Ids& owner);
// Adds the image's environment variables to this process. A variable that is already set keeps its
// value.
void add_image_variables(const ContainerPlan& plan);
// If the container has an image, sets HOME and HOSTNAME unless they are set, and enters a cgroup
// namespace. Call it inside the container, in the process that will run a program as `user`.
// `owner` is the user that the task requested.
void enter_image(const ContainerPlan& plan, const Ids& owner, const Ids& user,
                 const ErrorPipe& errors);
// Returns the signal that asks the container's programs to stop, or 0 if the image names an unknown
// signal.
[[nodiscard]] int stop_signal_of(const ContainerPlan& plan);
// Changes to the root folder if the image has no working folder and one of `words`, such as
// `./app`, is a file that can be found only from the root. Without a working folder, Mesos starts
// an image's program in the sandbox, whereas Docker starts it in the root.
void enter_folder_of(const ContainerPlan& plan, const std::vector<std::string>& words,
                     const ErrorPipe& errors);
// Returns the command line for a task that runs its image's program. `arguments` is the task's
// argv, whose first element is empty because the task names no program.
[[nodiscard]] std::vector<std::string> image_program(const ContainerPlan& plan, char** arguments,
                                                     const ErrorPipe& errors);

}  // namespace meseta::init
