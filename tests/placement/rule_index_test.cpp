#include "placement/rule_index.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "placement/rule_text.hpp"
#include "tests/placement/layout_dice.hpp"
#include "tests/placement/obvious_rules.hpp"

namespace meseta::placement::testing {
namespace {

void change(Dice& dice, Picture& all, RuleIndex& rule_index) {
  const std::uint32_t agent = dice.below(all.standings.size());
  const std::uint32_t what = dice.below(6);
  if (what == 0) {
    all.standings[agent] =
        static_cast<Standing>(dice.below(rule_index.tasks_on(agent) == 0 ? 3 : 2));
    rule_index.set_standing(agent, all.standings[agent]);
  } else if (what == 1 && !all.tasks.empty()) {
    std::swap(all.tasks[dice.below(all.tasks.size())], all.tasks.back());
    rule_index.remove(all.tasks.back().kind, all.tasks.back().agent);
    all.tasks.pop_back();
  } else if (all.standings[agent] != Standing::Gone) {
    all.tasks.push_back({dice.below(all.layout.kinds.size()), agent});
    rule_index.add(all.tasks.back().kind, agent);
  }
}

RC_GTEST_PROP(RuleIndexProperty, ForbidsWhatObviousCodeForbids, ()) {
  Dice dice(*rc::gen::noShrink(rc::gen::resize(100, rc::gen::arbitrary<std::uint32_t>())));
  Picture all{.layout = dice.layout()};
  all.standings.resize(all.layout.agents.size());
  RuleIndex rule_index(all.layout, nullptr);
  for (int step = 0; step < 25; ++step, change(dice, all, rule_index)) {
    for (std::uint32_t kind = 0; kind < all.layout.kinds.size(); ++kind) {
      const std::uint32_t agent = dice.below(all.standings.size());
      const std::optional<RuleViolation> violation = rule_index.violation(kind, agent);
      RC_ASSERT(!violation == obviously_allowed(all, {kind, agent}));
      const std::uint32_t there = std::count_if(
          all.tasks.begin(), all.tasks.end(),
          [&](Picture::Task task) { return task.kind == kind && task.agent == agent; });
      const bool sound = violation ? !rule_index.explain(*violation, kind, agent).empty()
                                   : there < rule_index.tasks_max(kind, agent);
      RC_ASSERT(sound);
    }
  }
}

TEST(RuleIndex, APortWithoutAnAddressCollidesWithEachAddress) {
  Layout layout{.classes = {{}}, .agents = {{"a", 0}}};
  for (const char* const port : {"10.0.0.1:80", "10.0.0.2:80", "80/udp", "0.0.0.0:80"}) {
    layout.kinds.push_back({.host_ports = {*parse_host_port(port)}});
  }
  RuleIndex rule_index(layout, nullptr);
  rule_index.add(0, 0);
  EXPECT_FALSE(rule_index.violation(1, 0));
  EXPECT_FALSE(rule_index.violation(2, 0));
  EXPECT_EQ(rule_index.explain(rule_index.violation(3, 0).value(), 3, 0), "host port 80");
}

TEST(RuleIndex, ACordonedAgentIsStillAPlaceOfASpread) {
  const Rules spread{.spread = {{.per = "hostname"}}};
  RuleIndex rule_index({.classes = {{}}, .agents = {{"a", 0}, {"b", 0}}, .kinds = {spread}},
                       nullptr);
  rule_index.add(0, 0);
  rule_index.set_standing(1, Standing::Cordoned);
  EXPECT_TRUE(rule_index.violation(0, 0));
  rule_index.set_standing(1, Standing::Gone);
  EXPECT_FALSE(rule_index.violation(0, 0));
}

TEST(RuleIndex, ALabelCanStandForTheNameAndHidesOtherProperties) {
  const Layout::Class agents{{.domain = Text("eu/west")},
                             {.labels = {{"host", "$name"}, {"zone", "x"}}}};
  const RuleIndex rule_index({.classes = {agents}, .agents = {{"a", 0}, {"b", 0}}}, nullptr);
  EXPECT_EQ(*rule_index.property(1, "host"), "b");
  EXPECT_EQ(*rule_index.property(1, "zone"), "x");
  EXPECT_EQ(*rule_index.property(1, "region"), "eu");
}

}  // namespace
}  // namespace meseta::placement::testing
