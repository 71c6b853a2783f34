// Placer chooses an offered agent for each task.
//
// The placer receives all offers of one message, places tasks one at a time, and tracks what
// remains of each offer. First fit chooses the first offer in which the task fits.
//
// For a task without GPU cards, best fit prefers agents without cards, and among those the agent
// with the fewest remaining CPUs. For a task with cards, it compares offers by these criteria, in
// order:
//   1. the fewest unused cards that the task would leave partly used,
//   2. the fewest cards newly left without enough CPUs, measured by the average number of CPUs per
//      card on all agents with cards,
//   3. the fewest CPUs per card before the launch, because that offer is least useful to others,
//   4. the fewest remaining CPUs, and then the least remaining memory.
// On the chosen agent, the task gets the cards with the least free capacity that is still enough.
//
// Offers only shrink while one message is handled. So a demand that did not fit is not tried again
// until the next message, and first fit resumes where it stopped. With placement rules, the caller
// must add each task to the PlacementLedger before it places the next task.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "engine/event/calls.hpp"
#include "model/workload/agent_classes.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/obstacle.hpp"

namespace meseta {

enum class Placement : std::uint8_t { FirstFit, BestFit };

class Placer {
 public:
  struct Options {
    Placement placement = Placement::FirstFit;
    std::uint32_t tasks_per_offer_max = 100;
    // The PlacementLedger kind for demands that name no placement rules of their own.
    std::uint32_t rules = 0;
  };

  // Amounts of cpus, mem and gpus, in thousandths.
  using Amounts = std::array<std::int64_t, 3>;
  [[nodiscard]] static Amounts amounts_of(const Resources& resources);
  [[nodiscard]] static Amounts amounts_of(const Demand& demand);

  // `demands` and `classes` must outlive the placer.
  Placer(Options options, const std::vector<Demand>& demands, AgentClasses& classes);

  // Starts placing tasks in the offers of a new message. `offers` must stay valid until the next
  // begin().
  void begin(std::span<const Offer> offers);

  struct Place {
    std::uint32_t offer;  // The index of the chosen offer.
    Ref<Resources> resources;
  };
  // Chooses an offer for one task of the demand, and subtracts the task's resources from it.
  // Returns nullopt if the task fits in no offer.
  [[nodiscard]] std::optional<Place> place(std::uint32_t demand);
  // fits() and place_on() are for callers that choose the offer themselves. place_on() may be
  // called only if fits() returns true.
  [[nodiscard]] bool fits(std::uint32_t demand, std::uint32_t offer) {
    return !full(offer) && suits(demand, bins_[offer]);
  }
  [[nodiscard]] Place place_on(std::uint32_t demand, std::uint32_t offer);

  [[nodiscard]] std::size_t offers() const { return bins_.size(); }
  [[nodiscard]] const AgentClasses::Agent& agent(std::uint32_t offer) const {
    return bins_[offer].agent;
  }
  [[nodiscard]] std::uint32_t tasks(std::uint32_t offer) const { return bins_[offer].tasks; }
  // Returns true if the offer has reached Options::tasks_per_offer_max.
  [[nodiscard]] bool full(std::uint32_t offer) const {
    return bins_[offer].tasks >= options_.tasks_per_offer_max;
  }

  // Returns the demand's resources without GPUs. If the demand needs no cards, all of its tasks
  // share this object.
  [[nodiscard]] const Ref<Resources>& resources(std::uint32_t demand) const {
    return demand_states_[demand].resources;
  }
  [[nodiscard]] Amounts needs(std::uint32_t demand) const { return amounts_of(demands_[demand]); }
  [[nodiscard]] const Resources& left(std::uint32_t offer) const { return *bins_[offer].left; }
  // Returns the index of the first offer at or after `offer` that has at least `amounts` and is not
  // full(). Returns offers() if there is none.
  [[nodiscard]] std::uint32_t first_with(const Amounts& amounts, std::uint32_t offer) const;

  // Returns the reason why a task of the demand does not fit into the offer. The offer must not be
  // full().
  [[nodiscard]] Obstacle obstacle(std::uint32_t demand, std::uint32_t offer) const;
  // Returns the reason why a task of the demand cannot use the resources `left`, assuming that the
  // agent's class can run the demand.
  [[nodiscard]] Obstacle missing(std::uint32_t demand, const Resources& left) const;
  // Returns the PlacementLedger kind of the demand's placement rules.
  [[nodiscard]] std::uint32_t kind(std::uint32_t demand) const {
    return demand_states_[demand].kind;
  }
  // Returns TooLarge, WrongModel or RuledOut if no agent of the class can ever run the demand.
  // Returns nullopt otherwise.
  [[nodiscard]] std::optional<Obstacle> verdict(std::uint32_t demand,
                                                std::uint32_t agent_class) const;

 private:
  struct Bin {
    // What remains of the offer. It points to the offer's own resources until a task is placed, and
    // to an element of `remainders_` after that.
    const Resources* left = nullptr;
    AgentClasses::Agent agent;
    std::uint32_t tasks = 0;
    // The index of a later offer with the same resources, which becomes a candidate once this offer
    // is chosen. 0 if there is none.
    std::uint32_t twin = 0;
    // The agent's index in the PlacementLedger. Set only if there are placement rules.
    std::uint32_t site = 0;
  };
  // An offer that best fit considers.
  struct Candidate {
    Amounts most;  // An upper bound on what remains of the offer.
    std::uint32_t offer;
    // An upper bound on the free part of any one card.
    std::uint32_t card_milli = Cards::kMilliMax;
  };
  // The score of an offer under best fit. Scores are compared lexicographically, and the smallest
  // wins.
  using Score = std::array<std::int64_t, 5>;
  // The state that is kept for each demand. All tasks of the demand share `resources`, unless they
  // use GPU cards.
  struct DemandState {
    Ref<Resources> resources;
    // For each agent class, whether it can run the demand: an Obstacle, kFits or kUnknown.
    std::vector<std::uint8_t> verdicts;
    std::uint64_t message = 0;  // The number of the message for which `next` is valid.
    // The offer at which first fit resumes. The demand does not fit into earlier offers.
    std::uint32_t next = 0;
    std::uint32_t kind = 0;
  };

  [[nodiscard]] std::uint8_t check_class(std::uint32_t demand, std::uint32_t agent_class) const;
  [[nodiscard]] bool suits(std::uint32_t demand, const Bin& bin);
  [[nodiscard]] bool holds(std::uint32_t demand, const Resources& left) const;
  [[nodiscard]] Score score(const Demand& demand, const Bin& bin) const;
  [[nodiscard]] std::optional<std::uint32_t> first_fit(std::uint32_t demand);
  [[nodiscard]] Place take(std::uint32_t demand, std::uint32_t offer);
  void list_candidates();
  [[nodiscard]] std::optional<std::uint32_t> best_fit(std::uint32_t demand);
  [[nodiscard]] std::int64_t stranded(std::int64_t cpus, std::int64_t cards) const;

  Options options_;
  const std::vector<Demand>& demands_;
  AgentClasses& classes_;
  const PlacementLedger* rules_;
  std::vector<DemandState> demand_states_;
  std::vector<Bin> bins_;
  // What remains of each offer. An element is valid only after a task was placed in the offer.
  std::vector<Resources> remainders_;
  // The number of the current message, which is the number of calls of begin().
  std::uint64_t message_ = 0;
  std::vector<Candidate> candidates_;
  std::uint64_t listed_ = 0;  // The number of the message for which `candidates_` is valid.
};

}  // namespace meseta
