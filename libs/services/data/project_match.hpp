// A ProjectMatch says which deployed services belong to the project of a Compose file.
//
// Two projects are the same if they have a name in common. A namespace that the user has named
// explicitly counts as a name of the project. If neither file sets a name, two projects are also
// the same if their Project::outline_hash is equal, because a CI pipeline can check out a project
// into a different folder on each run.
//
// Services that were deployed without a project join the project of the first file that matches
// them.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct ProjectMatch {
  Project project;  // The project that will be stored in the file's services.
  // The deployed services that belong to the project, including services that have been taken down.
  std::set<std::string> members;
  // The services from other files that have nothing in common with this file except a namespace
  // that the user has named. It is unknown whether their data belong to this project.
  std::set<std::string> neighbours;
  // True if a deployed service that has no project and is not in the file may be treated as the old
  // name of a service in the file. This requires `--take-over`, or that the namespace is named
  // after the project and at most one such service is up.
  bool may_rename_older = false;
};

[[nodiscard]] bool are_same_project(const Project& a, const Project& b, const std::string& space);
// Returns the name by which users know the project in this namespace.
[[nodiscard]] const std::string& shown_name(const Project& project, const std::string& space);

// Finds the deployed services that belong to the stack's project. Returns an error if the stack
// would replace a service of another project.
[[nodiscard]] Result<ProjectMatch> match_project(const Stack& stack, const State& state);

// Returns true if the conversion from Compose could have chosen `folder` as the folder name for
// `source`, which is a volume name or a path.
[[nodiscard]] bool may_be_folder_of(std::string_view folder, std::string_view source);
// Returns true if `name` is the name that Docker gives to the volume `key` of `project`, as in
// `shop_rows`.
[[nodiscard]] bool is_docker_name(std::string_view name, std::string_view project,
                                  std::string_view key);
// Returns the name of the image without its tag and digest.
[[nodiscard]] std::string_view repository_of(std::string_view image);
// Returns true if both tasks run the same image, ignoring its tag and digest. Returns false for
// tasks without an image.
[[nodiscard]] bool have_same_program(const TaskSpec& a, const TaskSpec& b);

}  // namespace meseta::services
