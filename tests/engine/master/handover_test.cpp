// When a leader hands over, and how long it keeps agents for a standby.
#include "engine/master/handover.hpp"

#include <gtest/gtest.h>

#include <vector>

#include "tests/engine/master/harness.hpp"

namespace meseta::handover_test {
namespace {

using Reason = Handover::Reason;
constexpr Duration kTimeout = seconds(10);
constexpr int kNever = -1;

// The seconds from an election until the leader of ten agents hands over.
int term(Handover& handover, MasterFitness leader, MasterFitness standby) {
  handover.elected({});
  for (int second = 0; second < 400; ++second) {
    if (handover.decide(leader, 10, {&standby, 1}, Time{} + seconds(second))) return second;
  }
  return kNever;
}

int first_term(MasterFitness leader, MasterFitness standby) {
  Handover handover(kTimeout);
  return term(handover, leader, standby);
}

TEST(Handover, GoesAtOnceToAFitterStandbyOnly) {
  Handover handover(kTimeout);
  const std::vector<MasterFitness> fit(1);
  EXPECT_EQ(handover.decide({.can_write = false}, 0, fit, {}), Reason::CannotWrite);
  EXPECT_EQ(handover.decide({.certificate_expired = true}, 0, fit, {}), Reason::CertificateEnded);
  EXPECT_EQ(handover.decide({.can_write = false}, 0, {}, {}), std::nullopt);
  EXPECT_EQ(first_term({.certificate_expired = true}, {.certificate_expired = true}), kNever);
  EXPECT_EQ(first_term({.certificate_expired = true}, {.can_write = false}), kNever);
}

TEST(Handover, NeedsAStandbyThatReachesTheLostAgents) {
  EXPECT_EQ(first_term({.agents = 4}, {.agents = 6}), 10);
  EXPECT_EQ(first_term({.agents = 0}, {.agents = 6}), 10);
  EXPECT_EQ(first_term({.agents = 5}, {.agents = 5}), kNever);
  EXPECT_EQ(first_term({.agents = 0}, {.agents = 5}), kNever);
  EXPECT_EQ(first_term({}, {.certificate_expired = true, .agents = 10}), kNever);
}

TEST(Handover, WaitsWhileAgentsComeBack) {
  Handover handover(kTimeout);
  const std::vector<MasterFitness> standbys{{.agents = 100}};
  for (std::uint32_t i = 0; i < 40; ++i) {
    EXPECT_FALSE(handover.decide({.agents = i}, 100, standbys, Time{} + seconds(i)));
  }
  EXPECT_EQ(handover.decide({.agents = 39}, 100, standbys, Time{} + seconds(42)),
            Reason::AgentsLost);
}

TEST(Handover, BecomesRarerWhileItDoesNotHelp) {
  Handover handover(kTimeout);
  for (const int expected : {10, 20, 40, 80, 160, 320, 320}) {
    EXPECT_EQ(term(handover, {}, {.agents = 10}), expected);
  }
  EXPECT_EQ(term(handover, {.agents = 10}, {}), kNever);
  EXPECT_EQ(term(handover, {}, {.agents = 10}), 10);
}

TEST(Handover, NeverGoesBothWaysAndOneOfThreeAlwaysStands) {
  std::vector<MasterFitness> all;
  for (std::uint32_t i = 0; i < 4 * 11; ++i) all.push_back({i % 2 == 0, i % 4 < 2, i / 4});
  for (const MasterFitness& a : all) {
    for (const MasterFitness& b : all) {
      ASSERT_TRUE(first_term(a, b) == kNever || first_term(b, a) == kNever);
      for (const MasterFitness& c : all) {
        const MasterFitness three[] = {a, b, c};
        ASSERT_FALSE(Handover::should_defer(a, three) && Handover::should_defer(b, three) &&
                     Handover::should_defer(c, three));
      }
    }
  }
}

class HandoverGrace : public testing::Test {
 protected:
  HandoverGrace() {
    m_.elect();
    for (std::uint32_t node = 11; node <= 13; ++node) m_.admit_agent({node});
  }
  void silence(std::uint32_t node) { m_.report(PeerSilent{NodeId{node}, m_.now()}); }
  int marked_after(Duration span) {
    m_.advance(span);
    int marked = 0;
    for (const Slot slot : m_.master().agents().ordered()) {
      marked += m_.master().agents()[slot].state == AgentState::Condemned;
    }
    return marked;
  }

  MasterHarness m_{{.handover_grace = kTimeout}};
};

TEST_F(HandoverGrace, OneSilentAgentIsMarkedAtItsLastPing) {
  silence(11);
  EXPECT_EQ(m_.master().agents_reached(), 2);
  EXPECT_EQ(m_.master().agents_known(), 3);
  EXPECT_EQ(marked_after(seconds(14)), 0);
  EXPECT_EQ(marked_after(seconds(1)), 1);
}

TEST_F(HandoverGrace, HoldsTheFirstOfAgentsThatArePingedAtDifferentInstants) {
  silence(11);
  m_.advance(seconds(14));
  silence(12);
  EXPECT_EQ(marked_after(seconds(10)), 0);
  EXPECT_EQ(marked_after(seconds(1)), 1);
  m_.report(PeerBack{NodeId{12}});
  EXPECT_EQ(marked_after(minutes(1)), 1);
  EXPECT_EQ(m_.master().agents_reached(), 2);
}

TEST_F(HandoverGrace, HoldsAgentsWithoutASession) {
  m_.close({11});
  m_.close({12});
  EXPECT_EQ(marked_after(minutes(10) + seconds(9)), 0);
  EXPECT_EQ(marked_after(seconds(1)), 2);
}

TEST_F(HandoverGrace, HoldsAgentsThatDoNotReturnAfterAnElection) {
  silence(11);
  m_.elect(m_.master().registry().records(), Epoch{8});
  EXPECT_EQ(marked_after(minutes(10) + seconds(9)), 0);
  EXPECT_EQ(marked_after(seconds(1)), 3);
}

}  // namespace
}  // namespace meseta::handover_test
