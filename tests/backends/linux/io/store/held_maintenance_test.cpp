#include "backends/linux/io/store/held_maintenance.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/registry/registry.hpp"

namespace meseta::held_maintenance_test {
namespace {

using testing::ElementsAre;

TEST(HeldMaintenance, KillsNothingAndNamesWhatWasUnderWay) {
  const AgentId agent{1, 0};
  const Machine down{.hostname = Text("down")};
  const Machine back{.hostname = Text("back")};
  std::vector<Record> records{AgentAdmitted{agent, make_ref(AgentInfo{.hostname = Text("drains")})},
                              AgentDraining{.agent = agent}, MachinesDown{{down, back}},
                              MachinesUp{{back}}};
  const HeldMaintenance held = hold_maintenance(records);
  EXPECT_THAT(held.drains, ElementsAre("drains"));
  EXPECT_THAT(held.machines, ElementsAre("down"));
  Registry registry({});
  for (const Record& record : records) {
    EXPECT_FALSE(std::holds_alternative<MachinesDown>(record));
    registry.apply(record);
  }
  EXPECT_TRUE(registry.agent(agent)->deactivated);
  EXPECT_FALSE(registry.agent(agent)->drain);
}

}  // namespace
}  // namespace meseta::held_maintenance_test
