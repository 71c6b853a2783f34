#include "services/reconcile/ordering.hpp"

#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

// Each is taken down, has an instance, and uses the next one.
State stopping(const std::vector<std::pair<std::string, std::string>>& uses) {
  State state;
  for (const auto& [name, used] : uses) {
    Service& service = state.services.emplace_back(Service{.name = name});
    service.target.task.uses = {used};
    service.removed = true;
    add_instance(service, 1);
  }
  return state;
}

using Waits = std::map<std::string, std::string>;

TEST(Ordering, WhatIsUsedStopsLast) {
  EXPECT_EQ(needed_by_stopping(stopping({{"api", "db"}, {"db", "none"}, {"web", "api"}})),
            (Waits{{"api", "web"}, {"db", "api"}}));
}

TEST(Ordering, OneOfACycleWaitsForNone) {
  EXPECT_EQ(needed_by_stopping(stopping({{"a", "b"}, {"b", "a"}})), (Waits{{"b", "a"}}));
}

}  // namespace
}  // namespace meseta::services
