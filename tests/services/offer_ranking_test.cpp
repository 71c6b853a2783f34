#include "services/offers/offer_ranking.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <numeric>

namespace meseta::services {
namespace {

// Agents of which each has one offer, and the instances that they have got.
struct RankedAgents {
  explicit RankedAgents(std::vector<std::uint32_t> their_places)
      : places(std::move(their_places)),
        in_place(places.size()),
        on_host(places.size()),
        untried(places.size()) {}

  [[nodiscard]] OfferRanking::Rank rank(std::size_t agent) const {
    return {.in_place = in_place[places[agent]],
            .untried = untried[agent],
            .on_host = on_host[agent],
            .candidate = agent};
  }
  void add_instance(std::size_t agent) {
    ++in_place[places[agent]];
    ++on_host[agent];
  }

  std::vector<std::uint32_t> places;
  std::vector<std::uint32_t> in_place;
  std::vector<std::uint32_t> on_host;
  std::vector<bool> untried;
};

RC_GTEST_PROP(OfferRanking, ChoosesAsAComparisonOfAllOffersWould, ()) {
  const auto count = *rc::gen::inRange<std::uint32_t>(1, 30);
  const auto place = rc::gen::inRange<std::uint32_t>(0, *rc::gen::inRange(1U, count + 1));
  RankedAgents agents(*rc::gen::container<std::vector<std::uint32_t>>(count, place));
  agents.untried = *rc::gen::container<std::vector<bool>>(count, rc::gen::arbitrary<bool>());
  OfferRanking ranking(agents.places, [&](std::size_t agent) { return agents.rank(agent); });
  std::vector<std::size_t> left(count);
  std::iota(left.begin(), left.end(), 0U);
  for (const std::uint8_t act : *rc::gen::arbitrary<std::vector<std::uint8_t>>()) {
    if (left.empty()) break;
    const std::size_t best =
        std::ranges::min(left, {}, [&](std::size_t agent) { return agents.rank(agent); });
    RC_ASSERT(ranking.best() == best);
    if (act % 4 != 0) agents.add_instance(best);
    if (act % 4 < 2) {
      ranking.drop_best();
      std::erase(left, best);
    }
    if (act % 16 == 3) {
      agents.untried.assign(count, false);
      ranking.rank_again();
    }
  }
  RC_ASSERT(ranking.best().has_value() == !left.empty());
}

TEST(OfferRanking, AnInstanceDoesNotRankAllAgentsOfItsPlaceAgain) {
  constexpr std::size_t kAgents = 1'000;
  RankedAgents agents(std::vector<std::uint32_t>(kAgents, 0));
  std::size_t ranked = 0;
  OfferRanking ranking(agents.places, [&](std::size_t agent) {
    ++ranked;
    return agents.rank(agent);
  });
  for (std::size_t agent = 0; agent < kAgents; ++agent) {
    ASSERT_EQ(ranking.best(), agent);
    agents.add_instance(agent);
  }
  EXPECT_LT(ranked, 10 * kAgents);
}

}  // namespace
}  // namespace meseta::services
