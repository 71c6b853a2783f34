#include "services/network/peer_liveness.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>

namespace meseta::services {
namespace {

RC_GTEST_PROP(PeerLiveness, AnAgentIsSilentJustWhileItsLatestProbesAreAllLost, ()) {
  PeerLiveness liveness;
  std::vector<PeerLiveness::Agents> rounds;
  for (int round = 0; round < 30; ++round) {
    PeerLiveness::Agents& missed = rounds.emplace_back();
    for (const std::uint64_t agent : {1U, 2U}) {
      if (*rc::gen::element(true, true, true, false)) missed.insert(agent);
    }
    liveness.count_round(missed);
    for (const std::uint64_t agent : {1U, 2U}) {
      const auto has_missed = [&](const PeerLiveness::Agents& one) { return one.contains(agent); };
      const bool is_silent =
          std::ssize(rounds) >= PeerLiveness::kMissesMax &&
          std::all_of(rounds.end() - PeerLiveness::kMissesMax, rounds.end(), has_missed);
      RC_ASSERT(liveness.silent().contains(agent) == is_silent);
    }
  }
}

TEST(PeerLivenessTest, ANewProcessAvoidsASilentAgentUntilItAnswers) {
  PeerLiveness liveness({1, 2});
  liveness.count_round({1});
  EXPECT_EQ(liveness.silent(), PeerLiveness::Agents{1});
}

TEST(PeerLivenessTest, SilentAgentsAreUsedOnlyIfNoOtherInstanceServes) {
  const NetworkEntry entry{.members = {{11, 1, true}, {12, 2, true}, {13, 3, false}}};
  using Members = std::vector<NetworkEntry::Member>;
  EXPECT_EQ(targets_of(entry, {1}), Members{entry.members[1]});
  EXPECT_EQ(targets_of(entry, {1, 2}), (Members{entry.members[0], entry.members[1]}));
}

}  // namespace
}  // namespace meseta::services
