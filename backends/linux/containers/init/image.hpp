// Gets the image of a container before its root is mounted, and gives its program what the image
// says: variables, an entrypoint, a working folder, a user and a stop signal.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/containers/init/progress.hpp"

namespace meseta::init {

// Runs the plan's command that pulls the image. Adds what it prints to the plan, and keeps it in
// the container's `folder` for programs that are run in the container later.
void pull_image(const std::string& folder, ContainerPlan& plan, const Progress& progress,
                const ErrorPipe& errors);
// Adds what pull_image() has kept, if anything.
void read_image(const std::string& folder, ContainerPlan& plan);

// The user of the container's programs. That of an image counts only where root was asked for, so
// that no image gives a task more rights.
[[nodiscard]] Ids user_of(const ContainerPlan& plan, const Ids& owner);
// Sets variables of the image that are not set yet.
void add_image_variables(const ContainerPlan& plan);
// Call in the container, in the process that becomes a program of `user`. With an image, it gets
// HOME and HOSTNAME unless it has them, and its view of cgroups. `owner`: the user that was asked
// for.
void enter_image(const ContainerPlan& plan, const Ids& owner, const Ids& user,
                 const ErrorPipe& errors);
// The signal that asks the container's programs to end. 0: the image names an unknown one.
[[nodiscard]] int stop_signal_of(const ContainerPlan& plan);
// Without a working folder, Mesos starts an image's program in the sandbox and Docker in the root.
// Enters the root if one of the `words`, such as `./app`, is a file that can only be found from
// there.
void enter_folder_of(const ContainerPlan& plan, const std::vector<std::string>& words,
                     const ErrorPipe& errors);
// The program and its arguments. `arguments`: of the task, after an empty one in place of its
// program.
[[nodiscard]] std::vector<std::string> image_program(const ContainerPlan& plan, char** arguments,
                                                     const ErrorPipe& errors);

}  // namespace meseta::init
