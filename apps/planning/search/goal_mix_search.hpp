// GoalMixSearch searches for the cheapest purchase of agents that meets the goals in simulations. A
// mix is a number of agents for each class and site, and its totals are the numbers per class (see
// offers.hpp). A mix is good if it meets the goals.
//
//  1. The present totals are doubled until the mix is good, and each class is also tried alone. New
//     agents are spread evenly over the sites. Each good mix is reduced by bisection, one class at
//     a time.
//  2. The largest totals that are cheaper than the best mix are tried. Assuming that more agents
//     never hurt and that an even spread is best, a miss also rules out all smaller totals.
//  3. Single agents are removed from the best mix, one site at a time.
//  4. If Options::mixes_max allows it, all cheaper mixes are tried with all choices of sites. This
//     proves the answer without any assumption.
//
// The steps test mixes only with the quick MixTrials::screen(). A step is repeated until the best
// mix that it found also passes MixTrials::confirm().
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
    // The maximum number of agents per class in a mix that the search tries as a guess.
    std::uint32_t guess_max = 1;
  };
  struct Found {
    // The cheapest mix that met the goals with all seeds and all failure cases, if there is one.
    std::optional<Mix> mix;
    Int128 bound = 0;
    // A lower bound for the price, assuming that more agents never hurt and that an even spread
    // over the sites is best.
    Int128 assumed_bound = 0;
  };

  // `offers` and `trials` must outlive the search.
  GoalMixSearch(const Offers& offers, MixTrials& trials, Options options);

  [[nodiscard]] Result<Found> run();

 private:
  [[nodiscard]] bool exhausted() const { return trials_.tried().size() >= mixes_max_; }
  [[nodiscard]] Int128 ceiling() const;
  // Returns true if the mix passes the quick test of MixTrials::screen(). Returns false without a
  // test if the mix is new and the maximum number of mixes has been tried.
  [[nodiscard]] Result<bool> passes(const Mix& placed);
  // Spreads `totals` evenly over the sites, and returns true if that mix passes the quick test.
  // Returns false if the sites do not have enough free places.
  [[nodiscard]] Result<bool> passes_if_spread(const Mix& totals);
  [[nodiscard]] Result<void> minimize(Mix totals);
  [[nodiscard]] const Mix* larger_failed_mix(const Mix& totals) const;
  // Returns `totals` with as many additional agents as `money` can buy and the sites have free
  // places for.
  [[nodiscard]] Mix grown(Mix totals, Int128 money) const;
  // Adds up to `count` agents of one class to `totals`, as far as the free places and the limits of
  // the class allow.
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
  // The maximum number of mixes that may have been tried by the end of the current step.
  std::size_t mixes_max_ = 0;
  // Maps each set of totals that was tried to its even spread over the sites.
  std::map<Mix, Mix> placed_of_;
  Found found_;
};

}  // namespace meseta::planning
