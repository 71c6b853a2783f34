// booked_services.hpp connects the services of a scenario to the scenario's PlacementLedger. The
// services then obey the placement rules, and their instances are counted when the rules are
// checked for other tasks.
#pragma once

#include <memory>
#include <span>

#include "model/workload/placement_ledger.hpp"
#include "services/change.hpp"
#include "services/offers/agent_rules.hpp"

namespace meseta {

// Adds one task kind to `layout` for each service and job that occurs in `changes`. The kind has
// only the service's labels, because the services scheduler itself enforces the service's
// constraints and spread.
void add_service_kinds(std::span<const services::Change> changes, placement::Layout& layout);

// Returns the adapter through which the services scheduler consults and updates `book`. The book
// must contain the kinds that add_service_kinds() adds, and must outlive the adapter.
[[nodiscard]] std::shared_ptr<services::AgentRules> booked_services(PlacementLedger& book);

}  // namespace meseta
