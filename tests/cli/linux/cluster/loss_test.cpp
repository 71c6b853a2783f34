#include "cli/linux/cluster/loss.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <bitset>

namespace meseta::cli::loss_test {
namespace {

using ::testing::EndsWith;
using Kind = GuardAnswer::Kind;

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

TEST(Loss, TheRulesHoldInEachCombination) {
  for (unsigned number = 0; number < 128; ++number) {
    const std::bitset<7> is(number);
    SCOPED_TRACE(is.to_string());
    Loss loss{
        .action = "Act", .consequence = "ends", .alternative = "MOVE", .recovery_advice = "RETURN"};
    if (is[0]) loss.data = {"DATA"};
    if (is[1]) loss.other_items = {"TASKS"};
    if (is[2]) loss.incomplete_reason = "DOUBT";
    if (is[3]) loss.missing_flag = "--force";
    const Consent consent{.has_yes_flag = is[5], .at_terminal = is[6]};
    const GuardAnswer answer = answer_to(loss, is[4] ? Effect::Destroys : Effect::Ends, consent);

    const bool is_promised = is[3] || is[4];
    const bool loses = is[0] || is[1] || is[2] || is_promised;
    EXPECT_EQ(answer.kind == Kind::Ask, loses && consent.at_terminal && !consent.has_yes_flag);
    EXPECT_EQ(answer.kind == Kind::Refuse,
              is_promised && !consent.at_terminal && !consent.has_yes_flag);
    const bool stops = answer.kind != Kind::Proceed;
    EXPECT_EQ(has(answer.notice, "DATA"), is[0]);
    EXPECT_EQ(has(answer.notice, "RETURN"), is[0]);
    EXPECT_EQ(has(answer.notice, "DOUBT"), is[2]);
    EXPECT_EQ(has(answer.notice, "TASKS"), is[1] && stops);
    EXPECT_EQ(has(answer.notice, "MOVE"), is[0] && stops);
    EXPECT_EQ(answer.notice.empty(), !is[0] && !is[2] && !(is[1] && stops));
  }
}

TEST(Loss, ARefusalListsTheDataAndTheWayToKeepThemBeforeTheFlag) {
  const GuardAnswer answer = answer_to({.action = "Leave",
                                        .consequence = "deletes for good",
                                        .data = {"shop/db\x1b"},
                                        .alternative = "Move them.",
                                        .missing_flag = "--force"},
                                       Effect::Ends, {});
  EXPECT_EQ(answer.notice, "this deletes for good:\n  shop/db?\nMove them.");
  EXPECT_EQ(answer.text, "Leave? Nothing was changed; to confirm, add --force or --yes");
}

TEST(Loss, AtMostFiftyLinesAreListed) {
  Loss loss{.data = std::vector<std::string>(50, "db")};
  EXPECT_THAT(answer_to(loss, Effect::Ends, {}).notice, EndsWith("  db"));
  loss.data.emplace_back("other");
  EXPECT_THAT(answer_to(loss, Effect::Ends, {}).notice, EndsWith("  db\n  and 1 more"));
}

}  // namespace
}  // namespace meseta::cli::loss_test
