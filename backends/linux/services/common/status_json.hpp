// The JSON of a ServiceStatus is what `meseta ps --json` prints, and what a master answers.
// docs/reference/services_api.md lists its keys.
#pragma once

#include "services/status.hpp"
#include "text/json_writer.hpp"
#include "text/page_values.hpp"

namespace meseta {

// Without `instances` it also leaves out the history and the runs.
void write_status(const services::ServiceStatus& status, JsonWriter& json, bool instances = true);
// Missing keys keep their defaults. Times are whole seconds.
[[nodiscard]] services::ServiceStatus status_from(Json object);

// Writes the keys of the condition into an object that is open.
void write_condition(const services::ConditionStatus& condition, JsonWriter& json);
void write_conditions(const std::vector<services::ConditionStatus>& conditions, JsonWriter& json);
[[nodiscard]] services::ConditionStatus condition_from(Json object);
[[nodiscard]] std::vector<services::ConditionStatus> conditions_from(Json list);

void write_effects(const std::vector<services::ChangeEffect>& effects, JsonWriter& json);
[[nodiscard]] std::vector<services::ChangeEffect> effects_from(Json list);

void write_addresses(const std::vector<services::Address>& listed, JsonWriter& json);
// An object with such a list for each service.
[[nodiscard]] services::Addresses addresses_from(Json object);

void write_texts(const std::vector<std::string>& texts, JsonWriter& json);

}  // namespace meseta
