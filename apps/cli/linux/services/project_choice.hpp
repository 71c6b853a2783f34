// This file lets `meseta up` and `meseta down` find the deployed project that a Compose file refers
// to. docs/reference/compose.md has the rules.
#pragma once

#include <optional>
#include <string>

#include "cli/linux/services/scheduler_link.hpp"

namespace meseta::cli {

[[nodiscard]] Result<std::unique_ptr<SchedulerLink>> link_to_space(const Flags& flags,
                                                                   const std::string& space);
[[nodiscard]] ComposeChoice compose_choice_in(const Flags& flags);
[[nodiscard]] RequestedChange change_of_file(const StackFile& file);

// Adds the project settings from the flags to `file`, and chooses the namespace for the project. If
// the master is too old to support projects, the Compose file is converted again without a project.
[[nodiscard]] Result<void> fit_to_cluster(const Flags& flags, StackFile& file);
// If the project is new in its namespace, returns a warning for each other namespace that appears
// to hold the project's data. This happens, for example, after the project's folder was renamed.
[[nodiscard]] std::vector<std::string> data_under_other_names(SchedulerLink& link,
                                                              const services::Stack& stack,
                                                              const ChangePreview& preview);
// Returns the obstacles of a Compose file, which are reasons why it would not work, that remain in
// the state `after` the change. An obstacle is resolved if the service has data mounted at the
// affected path.
[[nodiscard]] std::vector<std::string> remaining_problems(
    const StackFile& file, const std::optional<services::State>& after);
// Fails if remaining_problems() finds any reason why the Compose file would not work, and
// prints these reasons.
[[nodiscard]] Result<void> check_problems_resolved(const StackFile& file,
                                                   const std::optional<services::State>& after);

[[nodiscard]] Result<std::string> namespace_to_take_down(const Flags& flags,
                                                         const services::Stack& stack);
// Fails if a service in `stack` is already deployed as part of another project.
[[nodiscard]] Result<void> check_own_project(const services::Stack& stack,
                                             const ServicesView& view);

}  // namespace meseta::cli
