// GoalMixSearch looks for the cheapest placed mix that meets the goals.
//
//  1. The present totals are doubled until they are good, and each class is tried alone. New agents
//     are spread evenly over the sites. Each good mix is cut down by bisection, class by class.
//  2. The largest totals that are cheaper than the best mix are tried. If more agents never hurt
//     and an even spread is best, a miss rules out all smaller totals too.
//  3. Single agents are taken out of the best mix, site by site.
//  4. If the limit on mixes allows it, all cheaper mixes are tried in all sites. That proves the
//     answer without an assumption.
//
// The steps only screen mixes. A step is repeated until the best mix that it found is confirmed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "planning/search/mix_queue.hpp"
#include "planning/search/mix_trials.hpp"

namespace meseta::planning {

class GoalMixSearch {
 public:
  struct Options {
    std::size_t mixes_max = 1;
    std::uint32_t guess_max = 1;  // The most agents of a class in a mix that is only a guess.
  };
  struct Found {
    std::optional<Mix> mix;  // The best confirmed placed mix.
    Int128 bound = 0;
    Int128 assumed_bound = 0;  // The lower bound under the assumptions of step 2.
  };

  // The offers and the trials must outlive the search.
  GoalMixSearch(const Offers& offers, MixTrials& trials, Options options);

  [[nodiscard]] Result<Found> run();

 private:
  [[nodiscard]] bool exhausted() const { return trials_.tried().size() >= mixes_max_; }
  [[nodiscard]] Int128 ceiling() const;
  // Screens the mix. It also returns false if the limit on mixes does not allow that.
  [[nodiscard]] Result<bool> passes(const Mix& placed);
  // Screens the even spread of the totals. It returns false if the free places do not hold them.
  [[nodiscard]] Result<bool> passes_if_spread(const Mix& totals);
  [[nodiscard]] Result<void> cut_down(Mix totals);
  [[nodiscard]] const Mix* larger_miss(const Mix& totals) const;
  // Returns the totals with as many more agents as the money buys and the free places hold.
  [[nodiscard]] Mix grown(Mix totals, Int128 money) const;
  // Adds up to `count` agents of a class, as far as the free places and the limits allow.
  void add_agents(Mix& totals, std::size_t of_class, Int128 count) const;
  [[nodiscard]] Result<void> start();
  [[nodiscard]] Result<void> try_largest();
  [[nodiscard]] Result<void> trim_sites();
  [[nodiscard]] Result<void> try_cheapest();

  const Offers& offers_;
  MixTrials& trials_;
  EvenSpread spread_;
  Covering by_class_;
  Covering by_column_;
  Options options_;
  std::size_t mixes_max_ = 0;     // The limit on mixes for the present step.
  std::map<Mix, Mix> placed_of_;  // The even spread of all totals that were tried.
  Found found_;
};

}  // namespace meseta::planning
