// These functions read and check the parts of a service that reach beyond one instance: its
// persistent data, and the other services that it uses or names in templates.
#pragma once

#include <string>
#include <vector>

#include "model/reader/builders.hpp"

namespace meseta {

[[nodiscard]] bool has_own_program(const scenario::ServiceOrJob& from);
// Returns the names sorted and without duplicates, so that reordering them in the file does not
// create a new version of the service.
[[nodiscard]] std::vector<std::string> sorted_names(
    const google::protobuf::RepeatedPtrField<std::string>& names);

[[nodiscard]] services::Data build_data(const scenario::ServiceOrJob& from,
                                        const Building& building);
[[nodiscard]] std::string role_of_data(const scenario::ServiceOrJob& from, const std::string& space,
                                       const Building& building);
// Adds the templates of `from` to `task`. `task.files` and `task.data` must already be set.
void add_templates(const scenario::ServiceOrJob& from, const Building& building,
                   services::TaskSpec& task);

// Reports an error for keys of a service or job that cannot be combined.
void check_combinations(const scenario::ServiceOrJob& from, const services::Terms& terms,
                        const Building& building);
void check_uses(const scenario::Scenario& from, const Building& building);
// Warns about each service that `uses` or a template names but that the file does not define. A
// simulation has only the services of its own file.
void warn_of_absent_services(const scenario::Scenario& from, const Building& building);

}  // namespace meseta
