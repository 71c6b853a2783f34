// The table of docs/reference/conditions.md is made from the table of needs. MESETA_REWRITE=1
// writes it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>

#include "services/abilities/needs.hpp"
#include "services/report/condition.hpp"
#include "tests/model/reader/generated_docs.hpp"

namespace meseta {
namespace {

TEST(ConditionsPage, HasTheTableAndEachKindOfCondition) {
  constexpr std::array kWithout{"no instance", "a warning", "a warning", "agent comes last"};
  std::string table = "| key | ability | Docker suffices | without it |\n|---|---|---|---|\n";
  for (const services::KeyNeed& need : services::key_needs()) {
    table += "| " + (need.key.empty() ? "any" : "`" + std::string(need.key) + "`") + " | `" +
             std::string(services::traits_of(need.ability).name) + "` | " +
             (need.met_by_docker ? "yes " : "") + "| " +
             kWithout.at(static_cast<std::size_t>(need.importance)) + " |\n";
  }
  const std::string path = "docs/reference/conditions.md";
  testing::expect_generated(path, table);
  const std::string page = testing::text_of_file(path);
  for (const services::ConditionTraits& one : services::condition_traits()) {
    const std::size_t row = page.find("| `" + std::string(one.severity) + "` |");
    EXPECT_THAT(page.substr(row, page.find('\n', row) - row),
                ::testing::HasSubstr("`" + std::string(one.name) + "`"));
  }
}

}  // namespace
}  // namespace meseta
