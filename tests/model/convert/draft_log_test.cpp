#include "model/convert/draft_log.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <set>

#include "model/convert/service_draft.hpp"

namespace meseta::convert {
namespace {

// Makes edits of which many are refused. As in a converter, some depend on what has been accepted.
std::string draft_by(const std::vector<int>& choices, ForeignNotes& notes) {
  const YamlNode root;
  const ForeignValue from(root, notes);
  StackDraft stack;
  for (const char* const name : {"a", "b"}) {
    ServiceDraft to(name, false);
    to.set("image", text_node("x"), from);
    for (const int choice : choices) {
      const std::string path = "/" + std::to_string(choice / 4);
      if (choice % 4 == 0) to.set_variable(choice > 8 ? "A=" : "V" + path, name, from);
      if (choice % 4 == 1) to.append("mounts", text_node("file:" + path), from);
      if (choice % 4 == 2 && !to.append("tmpfs", text_node(path), from))
        to.append("tmpfs", text_node(path + "-other"), from);
      if (choice % 4 == 3 &&
          to.append("capabilities", text_node(choice > 8 ? "NONE" : "KILL"), from))
        to.set("working_dir", text_node(path), from);
    }
    stack.add(name, std::move(to));
  }
  return stack.text();
}

RC_GTEST_PROP(DraftLog, TheSecondRunGivesWhatJudgingEachEditGives, ()) {
  const auto choices = *rc::gen::resize(
      16, rc::gen::container<std::vector<int>>(rc::gen::resize(100, rc::gen::inRange(0, 16))));
  ForeignNotes obvious;
  const std::string expected = draft_by(choices, obvious);
  DraftLog log;
  ForeignNotes first{.log = &log};
  draft_by(choices, first);
  log.validate();
  ForeignNotes second{.log = &log};
  RC_ASSERT(draft_by(choices, second) == expected);
  RC_ASSERT(second.lines == obvious.lines);
}

TEST(DraftLog, AKeyIsNoLongerJudgedAfterManyRefusalsButTheOtherKeysAre) {
  constexpr int kBadCapability = 11;
  constexpr int kGoodCapability = 3;
  constexpr int kGoodTmpfs = 6;
  for (const std::size_t refusals : {kRefusalsPerKeyMax - 1, kRefusalsPerKeyMax}) {
    std::vector<int> choices(refusals, kBadCapability);
    choices.insert(choices.end(), {kGoodCapability, kGoodTmpfs});
    DraftLog log;
    ForeignNotes first{.log = &log};
    draft_by(choices, first);
    log.validate();
    ForeignNotes second{.log = &log};
    ForeignNotes obvious;
    const std::string text = draft_by(choices, second);
    EXPECT_EQ(text, draft_by(choices, obvious));
    EXPECT_EQ(second.lines, obvious.lines);
    EXPECT_EQ(text.find("KILL") != std::string::npos, refusals < kRefusalsPerKeyMax);
    EXPECT_NE(text.find("tmpfs"), std::string::npos);
  }
}

RC_GTEST_PROP(StackDraft, RefusesJustTheDependenciesThatCloseACycle, ()) {
  constexpr int kServices = 8;
  const YamlNode root;
  ForeignNotes notes;
  StackDraft stack;
  for (int i = 0; i < kServices; ++i)
    stack.add(std::to_string(i), {"s" + std::to_string(i), false});
  std::set<std::pair<int, int>> edges;
  const auto reaches = [&](int from, int to) {
    std::set<int> reached{from};
    for (int round = 0; round < kServices; ++round) {
      for (const auto& [one, other] : edges) {
        if (reached.contains(one)) reached.insert(other);
      }
    }
    return reached.contains(to);
  };
  const auto any = rc::gen::resize(100, rc::gen::inRange(0, kServices));
  for (int step = 0; step < 30; ++step) {
    const int one = *any;
    const int other = *any;
    const bool waits = stack.add_dependency(*stack.find(std::to_string(one)), std::to_string(other),
                                            false, {root, notes});
    RC_ASSERT(waits == !reaches(other, one));
    if (waits) edges.emplace(one, other);
  }
}

}  // namespace
}  // namespace meseta::convert
