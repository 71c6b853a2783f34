// Placer chooses an offered agent for each task.
//
// It gets all offers of one message, takes the tasks one by one and keeps account of what is left
// of each offer. First fit takes the first offer that has room. Best fit takes, for a task without
// GPU cards, an agent without cards, and of those the one with the fewest CPUs left. For a task
// with cards it takes the offer
//   1. where the task splits the fewest whole cards,
//   2. where the fewest cards are left without enough CPUs to use them, relative to the
//      average of all agents with cards,
//   3. that had the fewest CPUs per card, because other tasks can use it least,
//   4. with the fewest CPUs left, then with the least memory left.
// On the agent it takes the cards with the least free that is enough.
//
// Offers only shrink within a message. So a demand that found no place is not tried again before
// the next message, and first fit continues where it stopped. With placement rules, the caller adds
// each task to the RuleBook before it places the next.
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
    std::uint32_t rules = 0;  // The kind of demands that name no placement rules.
  };

  // Thousandths of cpus, mem and gpus.
  using Amounts = std::array<std::int64_t, 3>;
  [[nodiscard]] static Amounts amounts_of(const Resources& resources);
  [[nodiscard]] static Amounts amounts_of(const Demand& demand);

  // `demands` and `classes` must outlive the placer.
  Placer(Options options, const std::vector<Demand>& demands, AgentClasses& classes);

  // Starts with the offers of a message. They must stay in memory until the next begin().
  void begin(std::span<const Offer> offers);

  struct Place {
    std::uint32_t offer;  // Index.
    Ref<Resources> resources;
  };
  // Takes what the demand needs from the chosen offer. No value if no offer has room.
  [[nodiscard]] std::optional<Place> place(std::uint32_t demand);
  // The same for a caller that chooses the offer itself. The demand must fit there.
  [[nodiscard]] bool fits(std::uint32_t demand, std::uint32_t offer) {
    return !full(offer) && suits(demand, bins_[offer]);
  }
  [[nodiscard]] Place place_on(std::uint32_t demand, std::uint32_t offer);

  [[nodiscard]] std::size_t offers() const { return bins_.size(); }
  [[nodiscard]] const AgentClasses::Agent& agent(std::uint32_t offer) const {
    return bins_[offer].agent;
  }
  [[nodiscard]] std::uint32_t tasks(std::uint32_t offer) const { return bins_[offer].tasks; }
  // Whether the offer has as many tasks as one offer may have.
  [[nodiscard]] bool full(std::uint32_t offer) const {
    return bins_[offer].tasks >= options_.tasks_per_offer_max;
  }

  // The object that all tasks of a demand without cards share.
  [[nodiscard]] const Ref<Resources>& resources(std::uint32_t demand) const {
    return known_[demand].resources;
  }
  [[nodiscard]] Amounts needs(std::uint32_t demand) const { return amounts_of(demands_[demand]); }
  [[nodiscard]] const Resources& left(std::uint32_t offer) const { return *bins_[offer].left; }
  // The first offer from this one on that has these amounts and is not full. offers() if none has.
  [[nodiscard]] std::uint32_t first_with(const Amounts& amounts, std::uint32_t offer) const;

  // Why the offer has no room for the demand. The offer must not be full.
  [[nodiscard]] Obstacle obstacle(std::uint32_t demand, std::uint32_t offer) const;
  // The same if an agent of this class could run the demand.
  [[nodiscard]] Obstacle missing(std::uint32_t demand, const Resources& left) const;
  // Of its placement rules, see RuleBook.
  [[nodiscard]] std::uint32_t kind(std::uint32_t demand) const { return known_[demand].kind; }
  // TooLarge, WrongModel or RuledOut if no agent of this class can ever run the demand.
  [[nodiscard]] std::optional<Obstacle> verdict(std::uint32_t demand,
                                                std::uint32_t agent_class) const;

 private:
  struct Bin {
    const Resources* left = nullptr;  // Those of the offer, or with tasks an element of rests_.
    AgentClasses::Agent agent;
    std::uint32_t tasks = 0;
    std::uint32_t twin = 0;  // A later, equal offer that is no candidate yet. 0: none.
    std::uint32_t site = 0;  // With rules.
  };
  // An offer that best fit looks at.
  struct Candidate {
    Amounts most;  // No more than this is left.
    std::uint32_t offer;
    std::uint32_t card_milli = Cards::kMilliMax;  // No card has more than this left.
  };
  // Compared element by element. Smaller is better.
  using Score = std::array<std::int64_t, 5>;
  // State of each demand. All its tasks share one Resources object, unless they use cards.
  struct Known {
    Ref<Resources> resources;
    std::vector<std::uint8_t> verdicts;  // By class: an Obstacle, kFits or kUnknown.
    std::uint64_t message = 0;           // For which `next` holds.
    std::uint32_t next = 0;              // First fit: earlier offers have no room.
    std::uint32_t kind = 0;
  };

  [[nodiscard]] std::uint8_t look(std::uint32_t demand, std::uint32_t agent_class) const;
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
  const RuleBook* rules_;
  std::vector<Known> known_;
  std::vector<Bin> bins_;
  std::vector<Resources> rests_;  // By offer. Valid only for those with tasks.
  std::uint64_t message_ = 0;     // Number of messages.
  std::vector<Candidate> candidates_;
  std::uint64_t listed_ = 0;  // The message for which `candidates_` holds.
};

}  // namespace meseta
