// The answers that a running master gives only for an instant. why_page_test.py has the others.
#include "backends/linux/daemon/why/wait_reason_text.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <utility>

namespace meseta::obstacle_words_test {
namespace {

// The reason and the text for a client with so many agents for each obstacle.
std::string said(std::initializer_list<std::pair<OfferObstacle, std::uint32_t>> obstacles) {
  ClientDiagnosis client;
  for (const auto& [kind, agents] : obstacles) {
    ObstacleSummary& summary = client.reasons.emplace_back();
    summary.kind = kind;
    summary.agents = agents;
    summary.classes.emplace_back().obstacle.kind = kind;
  }
  const Explanation why = explain_wait_reason(client, Time{});
  return why.reason + ": " + why.text;
}

TEST(WaitReasonText, OtherFrameworksComeFirstByShareOrByChance) {
  for (const OfferObstacle kind : {OfferObstacle::OthersFirst, OfferObstacle::RandomOrder}) {
    EXPECT_EQ(said({{kind, 2}}),
              "others_first: is waiting for its turn, as other frameworks may get offers first on "
              "all 2 agents");
  }
}

TEST(WaitReasonText, AnAgentThatCanBeOfferedOutweighsAllOthers) {
  for (const OfferObstacle kind : {OfferObstacle::Waits, OfferObstacle::None}) {
    EXPECT_EQ(said({{OfferObstacle::NothingFree, 9}, {kind, 1}}),
              "none: can be offered resources on 1 of 10 agents in the next allocation run");
  }
}

TEST(WaitReasonText, APartOfAnAgentIsOfferedOnceInAnInterval) {
  EXPECT_EQ(said({{OfferObstacle::RecentlyOffered, 1}}),
            "recently_offered: receives no offers because in this allocation interval it has "
            "already been offered the resources of the only agent");
}

TEST(WaitReasonText, ALimitThatTheReaderMayNotSeeIsNotNamed) {
  EXPECT_EQ(said({{OfferObstacle::Limit, 1}}),
            "quota_limit: receives no offers because a quota limit withholds the free resources of "
            "the only agent");
}

}  // namespace
}  // namespace meseta::obstacle_words_test
