// booked_services.hpp lets the services of a scenario obey its RuleBook, and count in it.
#pragma once

#include <memory>
#include <span>

#include "model/workload/rule_book.hpp"
#include "services/change.hpp"
#include "services/offers/agent_rules.hpp"

namespace meseta {

// One for each service and job. Their own constraints and spread are left to their scheduler.
void add_service_kinds(std::span<const services::Change> changes, placement::Layout& layout);

// The book must have these kinds, and outlive the result.
[[nodiscard]] std::shared_ptr<services::AgentRules> booked_services(RuleBook& book);

}  // namespace meseta
