#include "planning/sweep/recommendation.hpp"

#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <random>

#include "model/components/unwrap.hpp"
#include "model/results/measures.hpp"
#include "planning/sweep/figure_direction.hpp"
#include "planning/sweep/sweep_page.hpp"

namespace meseta::planning {
namespace {

constexpr std::size_t kWaitColumn = 1;

SweepPlan plan_that_varies(const std::vector<std::string>& axes) {
  SweepPlan plan{.columns = {{.name = std::string(kGoalsMet)}, {.name = "waiting.mean"}},
                 .seeds = {1, 1}};
  for (const std::string& axis : axes) EXPECT_TRUE(plan.grid.add(unwrap(parse_axis(axis))));
  plan.cells.assign(plan.grid.cells(), {.columns = plan.columns, .goals = {"tasks.lost == 0"}});
  return plan;
}

// A sweep with random results. It has at least one axis of faults, and the axes have any order.
struct SweepOverFaults {
  explicit SweepOverFaults(std::uint64_t seed) {
    std::mt19937_64 random(seed);
    std::vector<std::string> axes{"faults[0].domain=hit-a,hit-b,hit-c"};
    for (const char* const axis :
         {"faults.*.at=71m,72m,73m,74m", "cluster.a.count=1,2,3", "policy.allocator=drf,random"}) {
      if (random() % 2 == 0) axes.emplace_back(axis);
    }
    std::shuffle(axes.begin(), axes.end(), random);
    plan = plan_that_varies(axes);
    const std::uint64_t odds = 2 + random() % 40;
    for (std::size_t cell = 0; cell < plan.grid.cells(); ++cell) {
      const std::int64_t met = random() % odds == 0 ? 0 : 1;
      const auto wait = static_cast<std::int64_t>(1 + random() % 50);
      rows.push_back({.values = {met, wait}});
      std::vector<std::string> chosen = plan.grid.overrides(cell);
      std::erase_if(chosen, [](const std::string& one) { return one.starts_with("faults"); });
      Setting& setting = settings[chosen];
      setting.cells.push_back(cell);
      setting.is_good = setting.is_good && met == 1;
      setting.worst_wait = std::max(setting.worst_wait, wait);
    }
  }

  struct Setting {
    std::vector<std::size_t> cells;
    bool is_good = true;
    std::int64_t worst_wait = 0;
  };

  SweepPlan plan;
  std::vector<Row> rows;
  std::map<std::vector<std::string>, Setting> settings;
};

RC_GTEST_PROP(Recommendation, IsTheSettingThatDoesBestWithItsWorstFault, (std::uint64_t seed)) {
  SweepOverFaults sweep(seed);
  const bool has_choice = sweep.settings.size() > 1;
  std::erase_if(sweep.settings, [](const auto& one) { return !one.second.is_good; });
  std::vector<std::vector<std::size_t>> best;
  for (const auto& [name, setting] : sweep.settings) {
    const std::int64_t wait = setting.worst_wait;
    const auto is_better = [&](const auto& other) { return other.second.worst_wait < wait; };
    if (std::ranges::none_of(sweep.settings, is_better)) best.push_back(setting.cells);
  }
  const bool all_tie = best.size() > 1 && best.size() == sweep.settings.size();

  const Recommendation found = recommendation_of(SweepFindings(sweep.plan, sweep.rows));

  if (!has_choice || best.empty() || all_tie) {
    RC_ASSERT(found.cells.empty());
  } else {
    RC_ASSERT(std::ranges::count(best, found.cells) == 1);
  }
}

RC_GTEST_PROP(Recommendation, NamesAFaultOnlyAsOneThatMissesTheGoals, (std::uint64_t seed)) {
  const SweepOverFaults sweep(seed);
  const SweepFindings findings(sweep.plan, sweep.rows);
  const FigurePage page = sweep_page(findings);
  std::vector<std::string> texts = page.notes;
  texts.insert(texts.end(), {page.answer, recommendation_of(findings).sentence,
                             verdict_on_figure(findings, kWaitColumn, "the wait")});

  RC_ASSERT(page.title.ends_with("best?") == (sweep.settings.size() > 1));
  for (const std::string& text : texts) {
    if (text.starts_with("The goals are missed with")) continue;
    for (const char* const part :
         {"faults.", "faults[", "of faults", "hit-", "71m", "72m", "73m", "74m"})
      RC_ASSERT(text.find(part) == std::string::npos);
  }
}

TEST(Recommendation, KnowsTheDirectionOfEachMetric) {
  std::vector<NamedMeasure> all = measures(Summary{.critical_path = {.jobs = 1}});
  std::ranges::copy(measures(FrameworkSummary{}), std::back_inserter(all));

  ASSERT_GT(all.size(), 50U);
  for (const auto& [path, measure] : all) {
    EXPECT_TRUE(direction_of(path)) << path;
    EXPECT_EQ(direction_of(path + " for web"), direction_of(path)) << path;
  }
}

TEST(Recommendation, PrefersTheSettingWhoseLowestAvailabilityIsHighest) {
  SweepPlan plan = plan_that_varies({"cluster.a.count=1,2", "faults[0].domain=a,b"});
  plan.columns[1].name = "availability";
  for (auto& cell : plan.cells) cell.columns = plan.columns;
  plan.shown = {"availability"};
  std::vector<Row> rows;
  for (std::size_t cell = 0; cell < plan.grid.cells(); ++cell) {
    // The first setting has both the highest and the lowest value.
    constexpr std::array<std::array<std::int64_t, 2>, 2> kValues{{{99, 50}, {80, 90}}};
    rows.push_back({.values = {1, kValues[plan.grid.step(cell, 0)][plan.grid.step(cell, 1)]}});
  }

  EXPECT_THAT(recommendation_of(SweepFindings(plan, rows)).sentence,
              ::testing::HasSubstr("cluster.a.count=2 has the highest availability, 80 with"));
}

TEST(Recommendation, OfFaultsAloneNamesTheOneThatMissesTheGoals) {
  const SweepPlan plan = plan_that_varies({"faults[0].domain=a,b"});
  const SweepFindings findings(plan, {{.values = {1, 5}}, {.values = {0, 9}}});

  EXPECT_THAT(
      recommendation_of(findings).sentence,
      ::testing::StartsWith("The goals are missed with 1 of 2 faults, faults[0].domain=b;"));
}

}  // namespace
}  // namespace meseta::planning
