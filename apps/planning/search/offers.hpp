// Offers describes what `meseta plan buy` can choose from: which agents, at which sites, and at
// what cost. These are offers to buy machines, not resource offers.
//
// A site is a location for new agents, such as a rack. If an agent class can grow and is not bound
// to one site, it gets an empty copy for each site. The original classes and their copies are
// called columns. A "placed mix" has a number of agents for each column, and "totals" have a number
// for each class in the scenario file. For example:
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
#include "planning/search/domain_loss_check.hpp"

namespace meseta::planning {

struct Offers {
  struct Options {
    std::optional<std::string> failure_domain;  // The value of `--failure-domain`.
    // The number of monthly prices that are added to the purchase price when costs are compared.
    std::uint32_t months = 1;
  };
  struct Site {
    // The name of a domain or, with `--failure-domain attribute:NAME`, a value of that attribute.
    std::string name;
    // The number of new agents for which the site has space. Without a value there is no limit.
    std::optional<std::uint32_t> free;
    bool is_new = false;  // True if no class of the scenario file is at this site.
  };

  // Builds the offers from the scenario. As a side effect, the per-site copies of the classes are
  // appended to `scenario.cluster`.
  [[nodiscard]] static Result<Offers> read(Scenario& scenario, const Options& options);

  // Prevents a purchase from removing the existing agents that are selected in `kept`.
  void keep(const Selection& kept);

  [[nodiscard]] Mix present() const;
  [[nodiscard]] Mix totals_of(const Mix& placed) const;
  // Returns the number of new agents that the mix `placed` has in one entry of `columns`.
  [[nodiscard]] std::uint32_t added(const Mix& placed, std::size_t column) const;
  // Returns the number of new agents that the mix `placed` has at each site.
  [[nodiscard]] Mix added_by_site(const Mix& placed) const;
  // Returns true if the mix exceeds neither the free places of any site nor the `count_max` of any
  // class.
  [[nodiscard]] bool allows(const Mix& placed) const;
  // Checks the limits that several columns share: the free places of a site and the `count_max` of
  // a class. If `placed` exceeds such a limit, divides the limit among these columns by lowering
  // their maxima in `range`, and returns true. Otherwise returns false.
  bool divide_exceeded_limit(const Mix& placed, MixRange& range) const;

  // Returns the one-time price of the mix's new agents, in millionths of the currency.
  [[nodiscard]] Int128 purchase_price(const Mix& placed) const;
  // Returns the monthly price of all agents in the mix, in millionths of the currency.
  [[nodiscard]] Int128 monthly_price(const Mix& placed) const;

  // Sets the scenario's agent counts to the mix `placed`. Services that run on every agent get
  // instances for the new agents too.
  void apply(const Mix& placed, Scenario& scenario) const;

  std::vector<AgentClass> columns;
  // For each entry of `columns`, the index of its original class in the scenario file.
  std::vector<std::uint32_t> origin;
  // For each entry of `columns`, the index of its site in `sites`, or kNowhere.
  std::vector<std::uint32_t> site;
  std::vector<Site> sites;
  // `choice` and `choice_by_class` hold the prices and the allowed numbers of agents. Each price is
  // the purchase price plus `months` monthly prices.
  Covering choice;           // The prices and ranges for each entry of `columns`.
  Covering choice_by_class;  // The prices and ranges for each class in the scenario file.
  // The number of months over which costs are compared. It is 1 if no class has a purchase price.
  std::uint32_t months = 1;
  bool has_purchase_prices = false;
  DomainRule domains;  // The rule that groups the columns into failure domains.
};

}  // namespace meseta::planning
