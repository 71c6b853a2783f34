// The choice of a project is how `up` and `down` find the deployment that a Compose file means.
// docs/reference/compose.md has the rules.
#pragma once

#include <optional>
#include <string>

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

[[nodiscard]] Result<std::unique_ptr<SchedulerLink>> link_to_space(const Flags& flags,
                                                                   const std::string& space);
[[nodiscard]] ComposeChoice compose_choice_in(const Flags& flags);
[[nodiscard]] AskedChange change_of_file(const StackFile& file);

// Adds what the flags say about the project, and chooses the namespace in which it is deployed. For
// a master that knows no projects, it converts the file again.
[[nodiscard]] Result<void> fit_to_cluster(const Flags& flags, StackFile& file);
// Returns a sentence for each other namespace that seems to have the data of a project that is new
// in its own, as after its folder was renamed.
[[nodiscard]] std::vector<std::string> data_under_other_names(SchedulerLink& link,
                                                              const services::Stack& stack,
                                                              const ChangePreview& preview);
// Returns the obstacles of a Compose file that still hold in the state after the change.
[[nodiscard]] std::vector<std::string> obstacles_without_cure(
    const StackFile& file, const std::optional<services::State>& after);
// Refuses a Compose file that has such obstacles.
[[nodiscard]] Result<void> check_cures(const StackFile& file,
                                       const std::optional<services::State>& after);

[[nodiscard]] Result<std::string> namespace_to_take_down(const Flags& flags,
                                                         const services::Stack& stack);
// Refuses a file that names a service of another project.
[[nodiscard]] Result<void> check_own_project(const services::Stack& stack,
                                             const ServicesView& view);

}  // namespace meseta::cli
