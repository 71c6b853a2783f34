// Offers is what `meseta plan buy` can choose from: which agents, where, and at which cost.
//
// A site is a place for new agents, such as a rack. A class that can grow and is not bound to one
// site gets a copy without agents for each site. The classes and their copies are the columns. A
// "placed mix" has a number for each column, and "totals" have one for each class of the file.
//
//     columns:   own-a  own-b  offer   offer.rack-a  offer.rack-b
//     origin:    0      1      2       2             2
//     site:      0      1      none    0             1
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "planning/search/covering.hpp"
#include "planning/search/survival.hpp"

namespace meseta::planning {

struct Offers {
  struct Options {
    std::optional<std::string> failure_domain;  // The value of `--failure-domain`.
    std::uint32_t months = 1;  // The months of monthly prices that are added to a purchase price.
  };
  struct Site {
    std::string name;                   // A domain, or a value of the attribute that fails.
    std::optional<std::uint32_t> free;  // The free places. Without a value there is no limit.
    bool is_new = false;                // True if no class of the file is in this site.
  };

  // Appends the copies to the classes of the scenario.
  [[nodiscard]] static Result<Offers> read(Scenario& scenario, const Options& options);

  // Forbids giving up these agents of the scenario.
  void keep(const Selection& kept);

  [[nodiscard]] Mix present() const;
  [[nodiscard]] Mix totals_of(const Mix& placed) const;
  // Returns the number of new agents of a column.
  [[nodiscard]] std::uint32_t added(const Mix& placed, std::size_t column) const;
  // Returns the number of new agents in each site.
  [[nodiscard]] Mix added_by_site(const Mix& placed) const;
  // Returns true if the mix stays within the free places and within each `count_max`.
  [[nodiscard]] bool allows(const Mix& placed) const;
  // If columns together exceed a limit that they share, this divides the limit among them by
  // lowering their maxima in `range`, and returns true.
  bool divide_exceeded_limit(const Mix& placed, MixRange& range) const;

  // Returns what the new agents of the mix cost once, in millionths.
  [[nodiscard]] Int128 purchase_price(const Mix& placed) const;
  // Returns what all agents of the mix cost each month, in millionths.
  [[nodiscard]] Int128 monthly_price(const Mix& placed) const;

  // Gives the scenario the agents of the mix. Tasks that run on every agent follow.
  void apply(const Mix& placed, Scenario& scenario) const;

  std::vector<AgentClass> columns;
  std::vector<std::uint32_t> origin;  // For each column, the index of its class in the file.
  std::vector<std::uint32_t> site;    // For each column, an index in `sites`, or kNowhere.
  std::vector<Site> sites;
  // The prices of both choices are the purchase price plus `months` monthly prices.
  Covering choice;           // It has one entry for each column.
  Covering choice_by_class;  // It has one entry for each class of the file.
  std::uint32_t months = 1;  // It is 1 if no class has a purchase price.
  bool has_purchase_prices = false;
  DomainRule domains;  // The rule that groups the columns into failure domains.
};

}  // namespace meseta::planning
