// Compares DemandTurns and WaitReasons with obvious code that visits each waiting demand for each
// message.
#include "model/workload/demand_turns.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <map>

#include "engine/base/choices.hpp"
#include "model/workload/wait_reasons.hpp"
#include "tests/builders/offer.hpp"

namespace meseta::turns_test {
namespace {

constexpr std::uint32_t kLarge = 6;  // Agents of each class.
constexpr std::uint32_t kSmall = 4;

class Draws {
 public:
  explicit Draws(std::uint64_t seed) : choices_(seed) {}
  std::uint32_t below(std::uint32_t bound) {
    return static_cast<std::uint32_t>(choices_.below(bound, Site("draw"), 0, count_++));
  }

 private:
  Choices choices_;
  std::uint64_t count_ = 0;
};

std::string amounts(std::uint32_t cpus, std::uint32_t mem) {
  return "cpus:" + std::to_string(cpus) + ";mem:" + std::to_string(mem);
}

std::vector<Demand> some_demands(Draws& draws) {
  std::vector<Demand> demands(1 + draws.below(40));
  for (Demand& demand : demands) {
    demand.resources = resources(amounts(1 + draws.below(5), 1 + draws.below(60)));
    if (draws.below(4) > 0) continue;
    demand.cards = 1 + draws.below(2);
    demand.card_milli = 500 * (1 + draws.below(2));
  }
  return demands;
}

std::vector<Offer> some_offers(Draws& draws) {
  std::vector<Offer> offers;
  for (std::uint32_t agent = 1; agent <= kLarge + kSmall; ++agent) {
    if (draws.below(2) == 0) continue;
    const bool large = agent <= kLarge;
    const std::string left =
        amounts(draws.below(5), 1 + draws.below(60)) + ";gpus:" + std::to_string(draws.below(3));
    offers.push_back(offer({agent, large ? "cpus:4;mem:60;gpus:2" : "cpus:2;mem:30", "",
                            large ? left : amounts(draws.below(3), 1 + draws.below(30))}));
  }
  return offers;
}

AgentClasses both_classes() {
  return AgentClasses({{Text("large"), kLarge, agent_of("cpus:4;mem:60;gpus:2")},
                       {Text("small"), kSmall, agent_of("cpus:2;mem:30")}});
}

using Waiting = std::vector<std::deque<DemandTurns::Turn>>;           // By demand.
using Placed = std::vector<std::pair<std::uint32_t, std::uint32_t>>;  // Task and offer.

// Tries the first task of each demand, the earliest first.
Placed place_by_visits(Placer& placer, Waiting waiting) {
  Placed placed;
  std::vector<bool> failed(waiting.size());
  for (;;) {
    std::optional<std::uint32_t> next;
    for (std::uint32_t demand = 0; demand < waiting.size(); ++demand) {
      if (failed[demand] || waiting[demand].empty()) continue;
      if (!next || waiting[demand].front() < waiting[*next].front()) next = demand;
    }
    if (!next) return placed;
    const auto place = placer.place(*next);
    failed[*next] = !place;
    if (!place) continue;
    placed.emplace_back(waiting[*next].front().task, place->offer);
    waiting[*next].pop_front();
  }
}

std::optional<DemandTurns::Turn> first_of(const std::deque<DemandTurns::Turn>& tasks) {
  return tasks.empty() ? std::nullopt : std::optional(tasks.front());
}

TEST(DemandTurns, PlaceTheSameTasksInTheSameOrderAsVisitsToAllDemands) {
  for (std::uint64_t seed = 0; seed < 300; ++seed) {
    Draws draws(seed);
    const std::vector<Demand> demands = some_demands(draws);
    AgentClasses classes = both_classes();
    const Placer::Options options{seed % 2 == 0 ? Placement::FirstFit : Placement::BestFit, 3};
    Placer placer(options, demands, classes);
    Placer obvious(options, demands, classes);
    DemandTurns turns(demands);
    Waiting waiting(demands.size());
    std::uint32_t tasks = 0;
    for (std::uint32_t message = 0; message < 10; ++message) {
      for (std::uint32_t i = draws.below(30); i > 0; --i) {
        const std::uint32_t demand = draws.below(static_cast<std::uint32_t>(demands.size()));
        waiting[demand].push_back({Time{message}, tasks++});
        turns.set(demand, waiting[demand].front());
      }
      const std::vector<Offer> offers = some_offers(draws);
      obvious.begin(offers);
      const Placed expected = place_by_visits(obvious, waiting);
      placer.begin(offers);
      turns.begin();
      Placed placed;
      while (const auto demand = turns.next(placer)) {
        const auto place = placer.place(*demand);
        if (!place) continue;
        placed.emplace_back(waiting[*demand].front().task, place->offer);
        waiting[*demand].pop_front();
        turns.set(*demand, first_of(waiting[*demand]));
        turns.again(*demand);
      }
      ASSERT_EQ(placed, expected) << "seed " << seed << ", message " << message;
    }
  }
}

TEST(DemandTurns, ADemandThatNeedsMoreThanOneWithoutAPlaceIsNotNamed) {
  std::vector<Demand> demands;
  for (std::uint32_t mem = 1; mem <= 1024; ++mem) demands.push_back({resources(amounts(1, mem))});
  AgentClasses classes;
  Placer placer({}, demands, classes);
  DemandTurns turns(demands);
  for (std::uint32_t i = 0; i < demands.size(); ++i) turns.set(i, DemandTurns::Turn{Time{}, i});
  const std::vector<Offer> offers{offer({1, "cpus:4;mem:2048", "", "cpus:4;mem:0.5"}),
                                  offer({2, "cpus:4;mem:2048", "", "cpus:0.5;mem:2048"})};
  placer.begin(offers);
  turns.begin();
  EXPECT_EQ(turns.next(placer), std::nullopt);
}

// The last obstacle on each agent, for each demand that waited when the agent was offered.
class Visits {
 public:
  Visits(const Placer& placer, std::size_t demands) : placer_(placer), on_(demands) {}

  void look(const std::vector<bool>& waits) {
    for (std::uint32_t demand = 0; demand < waits.size(); ++demand) {
      for (std::uint32_t i = 0; waits[demand] && i < placer_.offers(); ++i) {
        on_[demand][placer_.agent(i).number] = {placer_.agent(i).agent_class,
                                                placer_.obstacle(demand, i)};
      }
    }
  }
  [[nodiscard]] ClassObstacles obstacles(std::uint32_t demand) const {
    std::map<std::pair<std::uint32_t, Obstacle>, std::uint32_t> counts{
        {{0, Obstacle::NotOffered}, kLarge}, {{1, Obstacle::NotOffered}, kSmall}};
    for (const auto& [agent, why] : on_[demand]) {
      ++counts[why];
      --counts[{why.first, Obstacle::NotOffered}];
    }
    for (const std::uint32_t of : {0U, 1U}) {
      const auto never = placer_.verdict(demand, of);
      if (!never) continue;
      std::erase_if(counts, [of](const auto& count) { return count.first.first == of; });
      counts[{of, *never}] = of == 0 ? kLarge : kSmall;
    }
    ClassObstacles all;
    for (const auto& [why, agents] : counts) {
      if (agents > 0) all.push_back({why.first, why.second, agents});
    }
    return all;
  }

 private:
  const Placer& placer_;
  std::vector<std::map<std::uint32_t, std::pair<std::uint32_t, Obstacle>>> on_;
};

TEST(WaitReasons, AreThoseOfVisitsToAllDemands) {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    Draws draws(seed);
    const std::vector<Demand> demands = some_demands(draws);
    const auto count = static_cast<std::uint32_t>(demands.size());
    AgentClasses classes = both_classes();
    Placer placer({}, demands, classes);
    WaitReasons reasons(placer, classes, demands.size());
    Visits visits(placer, demands.size());
    std::vector<bool> waits(demands.size());
    for (std::uint32_t message = 1; message < 30; ++message) {
      for (std::uint32_t i = draws.below(5); i > 0; --i) {
        const std::uint32_t demand = draws.below(count);
        waits[demand] ? reasons.end(demand) : reasons.begin(demand);
        waits[demand] = !waits[demand];
      }
      const std::uint32_t asked = draws.below(count);
      ASSERT_EQ(reasons.obstacles(asked), visits.obstacles(asked)) << "seed " << seed;
      ASSERT_EQ(reasons.told(asked), visits.obstacles(asked)) << "seed " << seed;
      const std::vector<Offer> offers = some_offers(draws);
      placer.begin(offers);
      reasons.looked(Time{message});
      visits.look(waits);
      for (std::uint32_t demand = 0; demand < count; ++demand) {
        if (!waits[demand]) continue;
        ASSERT_TRUE(reasons.failed_since(demand, Time{message}));
        ASSERT_FALSE(reasons.failed_since(demand, Time{message + 1}));
      }
    }
  }
}

}  // namespace
}  // namespace meseta::turns_test
