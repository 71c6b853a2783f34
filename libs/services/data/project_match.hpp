// A ProjectMatch says which deployed services belong to the project of a Compose file.
//
// Two projects are the same if one of their names is, where a namespace that the user has named
// counts as a name. If neither file gives a name, they are also the same if their outlines are,
// because a pipeline can check a project out into another folder at each run.
//
// Services that were deployed without a project adopt the first file that matches them.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

struct ProjectMatch {
  Project project;                // What the services of the file remember from now on.
  std::set<std::string> members;  // The deployed services of the project, also removed ones.
  // The services of files that have nothing in common with this one but a namespace that the user
  // has named. Their data may or may not be the project's.
  std::set<std::string> neighbours;
  // True if a service without a project that the file does not name can be taken for an earlier
  // name of one that it does: the namespace is the project's, and at most one such service is up.
  bool may_rename_older = false;
};

[[nodiscard]] bool are_same_project(const Project& a, const Project& b, const std::string& space);
// Returns the name by which users know the project in this namespace.
[[nodiscard]] const std::string& shown_name(const Project& project, const std::string& space);

// Refuses a file that would replace a service of another project.
[[nodiscard]] Result<ProjectMatch> match_project(const Stack& stack, const State& state);

// Returns true if a conversion can have given this folder of a volume to the source.
[[nodiscard]] bool may_be_folder_of(std::string_view folder, std::string_view source);
// Returns true if Docker gives this name to the volume with this key in the project.
[[nodiscard]] bool is_docker_name(std::string_view name, std::string_view project,
                                  std::string_view key);
// Returns the name of the image without its tag and digest.
[[nodiscard]] std::string_view repository_of(std::string_view image);
// Returns true if both tasks have an image, and only its tag or digest differs.
[[nodiscard]] bool have_same_program(const TaskSpec& a, const TaskSpec& b);

}  // namespace meseta::services
