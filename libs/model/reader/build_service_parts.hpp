// The parts of a service that reach beyond one instance are its data, and the services that it uses
// or names in templates.
#pragma once

#include <string>
#include <vector>

#include "model/reader/builders.hpp"

namespace meseta {

[[nodiscard]] bool has_own_program(const scenario::ServiceOrJob& from);
// Each once, so that another order is no new version.
[[nodiscard]] std::vector<std::string> sorted_names(
    const google::protobuf::RepeatedPtrField<std::string>& names);

[[nodiscard]] services::Data build_data(const scenario::ServiceOrJob& from,
                                        const Building& building);
[[nodiscard]] std::string role_of_data(const scenario::ServiceOrJob& from, const std::string& space,
                                       const Building& building);
// `task` must have its files and data.
void add_templates(const scenario::ServiceOrJob& from, const Building& building,
                   services::TaskSpec& task);

// Refuses keys that exclude each other.
void check_combinations(const scenario::ServiceOrJob& from, const services::Terms& terms,
                        const Building& building);
void check_uses(const scenario::Scenario& from, const Building& building);
// A simulation has only the services of its file.
void warn_of_absent_services(const scenario::Scenario& from, const Building& building);

}  // namespace meseta
