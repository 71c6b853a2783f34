// These functions convert a ServiceStatus to and from the JSON that `meseta ps --json` prints and
// that a master returns. docs/reference/services_api.md lists the keys.
#pragma once

#include "services/status.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

// Writes `status` as a JSON object. If `instances` is false, it leaves out the instances, and also
// their ends, the events, the history and the runs.
void write_status(const services::ServiceStatus& status, JsonWriter& json, bool instances = true);
// Parses an object that write_status() has written. Fields whose keys are missing keep their
// defaults. Times have a precision of one second.
[[nodiscard]] services::ServiceStatus status_from(Json object);

// Writes the keys of `condition` into the JSON object that `json` currently has open.
void write_condition(const services::ConditionStatus& condition, JsonWriter& json);
void write_conditions(const std::vector<services::ConditionStatus>& conditions, JsonWriter& json);
[[nodiscard]] services::ConditionStatus condition_from(Json object);
[[nodiscard]] std::vector<services::ConditionStatus> conditions_from(Json list);

void write_effects(const std::vector<services::ChangeEffect>& effects, JsonWriter& json);
[[nodiscard]] std::vector<services::ChangeEffect> effects_from(Json list);

void write_addresses(const std::vector<services::Address>& listed, JsonWriter& json);
// Parses an object that maps the name of each service to a list that write_addresses() has written.
[[nodiscard]] services::Addresses addresses_from(Json object);

void write_texts(const std::vector<std::string>& texts, JsonWriter& json);

}  // namespace meseta
