#include "planning/search/offers.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "engine/base/try.hpp"
#include "model/components/workloads.hpp"
#include "model/reader/every_agent.hpp"
#include "model/traces/table.hpp"
#include "planning/questions/agent_selection.hpp"
#include "planning/questions/load_growth.hpp"
#include "planning/search/purchase.hpp"
#include "text/known_names.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kOfferColumnsMax = 20'000;

std::string attribute_value_text(const Attribute& attribute) {
  return to_string(attribute).substr(attribute.name.view().size() + 1);
}

// Locator finds the location of an agent class. The location is the class's domain or, if failure
// domains are defined by an attribute, its value of that attribute.
struct Locator {
  std::string attribute;  // The name of the attribute, or empty if the location is the domain.

  [[nodiscard]] std::string place_of(const AgentClass& agents) const {
    if (attribute.empty()) return agents.domain;
    const Attributes attributes = agent_info(agents).attributes;
    const Attribute* const found = attributes.find(attribute);
    return found == nullptr ? std::string() : attribute_value_text(*found);
  }
};

void add_missing_attribute(AgentClass& agents, const std::string& name, const std::string& value) {
  if (agent_info(agents).attributes.find(name) != nullptr) return;
  if (!agents.attributes.empty() && !agents.attributes.ends_with(';')) agents.attributes += ';';
  agents.attributes += name + ":" + value;
}

// Copies the attributes and labels that identify `site` from the existing class `neighbour` to the
// new class `copy`. Placement rules often distinguish racks by an attribute or label that repeats a
// component of the domain, such as `rack:a` in the domain `dc/a`.
void copy_site_properties(const AgentClass& neighbour, const std::string& site, AgentClass& copy) {
  const auto names_site = [&](const std::string& value) {
    return ("/" + site + "/").find("/" + value + "/") != std::string::npos;
  };
  const Attributes attributes = agent_info(neighbour).attributes;
  for (const Attribute& one : attributes.list) {
    const std::string value = attribute_value_text(one);
    if (names_site(value)) add_missing_attribute(copy, one.name.str(), value);
  }
  std::vector<placement::Label>& labels = copy.terms.labels;
  for (const placement::Label& label : neighbour.terms.labels) {
    const bool has_it = std::ranges::count(labels, label.name, &placement::Label::name) > 0;
    if (!has_it && names_site(label.value)) labels.push_back(label);
  }
}

// Returns the sites for a scenario without `free_places`. Each location of a class is a site,
// unless another location lies inside it.
std::vector<Offers::Site> sites_of_cluster(const std::vector<std::string>& places) {
  const std::set<std::string> distinct(places.begin(), places.end());
  std::vector<Offers::Site> sites;
  for (const std::string& place : distinct) {
    const auto inner = distinct.lower_bound(place + "/");
    if (!place.empty() && (inner == distinct.end() || !in_domain(*inner, place)))
      sites.push_back({.name = place});
  }
  return sites;
}

// Returns true if the name of a new site is probably a mistake. This is the case if it has one path
// component while all existing locations have several, or if it differs from an existing location
// only in letter case.
bool looks_mistyped(const std::string& name, const std::vector<std::string>& places) {
  const auto is_deeper = [&](const std::string& place) {
    return place.empty() ||
           (name.find('/') == std::string::npos && place.find('/') != std::string::npos);
  };
  const auto is_same_word = [&](const std::string& place) { return same_word(place, name); };
  return (std::ranges::all_of(places, is_deeper) && !std::ranges::max(places).empty()) ||
         std::ranges::any_of(places, is_same_word);
}

// Returns the sites that the scenario lists in `free_places`. A short name such as `rack-a` is
// expanded to the full domain that ends with it, which must be unique.
Result<std::vector<Offers::Site>> sites_with_free_places(const Scenario& scenario,
                                                         const std::vector<std::string>& places) {
  std::vector<Offers::Site> sites;
  for (const FreePlaces& given : scenario.free_places) {
    const auto is_inside = [&](const std::string& place) { return in_domain(place, given.domain); };
    Offers::Site site{given.domain, given.count, std::ranges::none_of(places, is_inside)};
    std::set<std::string> meant;
    for (const std::string& place : places) {
      const std::size_t at = (place + "/").find("/" + given.domain + "/");
      if (site.is_new && at != std::string::npos)
        meant.insert(place.substr(0, at + 1 + given.domain.size()));
    }
    if (meant.size() > 1) {
      return refuse("free_places: '" + given.domain + "' can mean " + *meant.begin() + " or " +
                    *meant.rbegin() + "; expected the full domain name");
    }
    if (!meant.empty()) site = {*meant.begin(), given.count};
    if (site.is_new && looks_mistyped(site.name, places)) {
      const std::set<std::string> known(places.begin(), places.end());
      return refuse("free_places: no agent is in '" + site.name + "'" +
                    known_names(site.name, {known.upper_bound(""), known.end()}, "") +
                    ", or the full name of a new domain");
    }
    for (const Offers::Site& other : sites) {
      if (!in_domain(site.name, other.name) && !in_domain(other.name, site.name)) continue;
      return refuse("free_places: " + other.name + " and " + site.name +
                    " overlap; expected only one of them");
    }
    sites.push_back(std::move(site));
  }
  return sites;
}

// Returns the prices and allowed counts of the classes, where each price is the purchase price plus
// `months` monthly prices. Existing agents that are owned or cost nothing are never removed.
Covering choice_with_purchase_prices(const std::vector<AgentClass>& classes, std::uint32_t months) {
  Scenario priced{.cluster = classes};
  for (AgentClass& agents : priced.cluster) {
    if (agents.price || agents.purchase_price)
      agents.price = agents.price.value_or(0) * months + agents.purchase_price.value_or(0);
  }
  Covering choice = choice_of_classes(priced);
  for (std::size_t i = 0; i < classes.size(); ++i) {
    if (!classes[i].purchase_price && choice.prices[i] > 0) continue;
    choice.range.least[i] = classes[i].count;
    choice.range.most[i] = std::max(choice.range.most[i], classes[i].count);
  }
  return choice;
}

AgentClass copy_for_site(const Offers& offers, std::size_t of_class, const Locator& locator,
                         const std::vector<std::string>& places, const std::string& site) {
  AgentClass copy = offers.columns[of_class];
  copy.count = 0;
  copy.agent_names.clear();
  copy.name += "." + site;
  std::ranges::replace(copy.name, '/', '.');
  while (std::ranges::count(offers.columns, copy.name, &AgentClass::name) > 0) copy.name += "_";
  if (locator.attribute.empty()) {
    copy.domain = site;
  } else {
    add_missing_attribute(copy, locator.attribute, site);
  }
  for (std::size_t i = 0; i < places.size(); ++i) {
    if (in_domain(places[i], site)) copy_site_properties(offers.columns[i], site, copy);
  }
  return copy;
}

// Assigns each class to its site. For a class that can grow at several sites, appends one copy per
// site to `offers.columns`.
Result<void> add_columns(Offers& offers, const Locator& locator,
                         const std::vector<std::string>& places) {
  MixRange& range = offers.choice.range;
  for (std::uint32_t i = 0; i < places.size() && !offers.sites.empty(); ++i) {
    const std::uint32_t count = offers.columns[i].count;
    const std::uint32_t addable = std::max(range.most[i], count) - count;
    std::uint64_t places_for_class = 0;
    std::uint32_t own_room = 0;
    for (std::uint32_t s = 0; s < offers.sites.size(); ++s) {
      const Offers::Site& site = offers.sites[s];
      const std::uint32_t fitting = std::min(addable, site.free.value_or(addable));
      if (in_domain(places[i], site.name)) {
        offers.site[i] = s;
        places_for_class += own_room = fitting;
      } else if (fitting > 0 && (places[i].empty() || in_domain(site.name, places[i]))) {
        if (offers.columns.size() >= kOfferColumnsMax) {
          return refuse(
              "the offers and the domains have more than 20,000 combinations; expected "
              "fewer offers, or fewer domains in free_places");
        }
        offers.columns.push_back(copy_for_site(offers, i, locator, places, site.name));
        offers.origin.push_back(i);
        offers.site.push_back(s);
        offers.choice.prices.push_back(offers.choice.prices[i]);
        range.least.push_back(0);
        range.most.push_back(fitting);
        places_for_class += fitting;
      }
    }
    range.most[i] = std::min(range.most[i], count + own_room);
    std::uint32_t& most = offers.choice_by_class.range.most[i];
    most = static_cast<std::uint32_t>(std::min<std::uint64_t>(most, count + places_for_class));
  }
  return {};
}

}  // namespace

Result<Offers> Offers::read(Scenario& scenario, const Options& options) {
  Offers offers{.columns = scenario.cluster};
  offers.has_purchase_prices = std::ranges::any_of(
      offers.columns, [](const AgentClass& agents) { return agents.purchase_price.has_value(); });
  if (!offers.has_purchase_prices && !has_priced_class(scenario)) {
    return refuse(
        "no agent class has a price or a purchase_price; set one, for example with --set cluster." +
        scenario.cluster.front().name + ".price=0.384/h");
  }
  if (offers.has_purchase_prices) offers.months = options.months;
  offers.choice = offers.choice_by_class =
      choice_with_purchase_prices(offers.columns, offers.months);
  offers.origin.resize(offers.columns.size());
  std::iota(offers.origin.begin(), offers.origin.end(), 0);
  offers.site.assign(offers.columns.size(), kNowhere);

  const std::string kind = options.failure_domain.value_or("");
  const Locator locator{kind.starts_with("attribute:") ? kind.substr(kind.find(':') + 1) : ""};
  // Check now that some agent of the scenario file has the attribute. The per-site copies get the
  // attribute, so a later check would always pass.
  if (!locator.attribute.empty()) TRY(DomainRule::read(scenario, kind, true));
  std::vector<std::string> places;
  for (const AgentClass& agents : offers.columns) places.push_back(locator.place_of(agents));
  auto sites = scenario.free_places.empty() ? sites_of_cluster(places)
                                            : sites_with_free_places(scenario, places);
  TRY(sites);
  offers.sites = *std::move(sites);
  TRY(add_columns(offers, locator, places));
  // A fault that names a class also affects the per-site copies of that class.
  for (FaultSpec fault : std::vector(scenario.faults)) {
    const std::string of_class = fault.agents;
    for (std::size_t i = scenario.cluster.size(); i < offers.columns.size(); ++i) {
      fault.agents = offers.columns[i].name;
      if (offers.columns[offers.origin[i]].name == of_class) scenario.faults.push_back(fault);
    }
  }
  scenario.cluster = offers.columns;
  auto domains = DomainRule::read(scenario, options.failure_domain, true);
  TRY(domains);
  offers.domains = *std::move(domains);
  return offers;
}

void Offers::keep(const Selection& kept) {
  std::size_t agent = 0;
  for (std::size_t i = 0; i < choice_by_class.prices.size(); ++i) {
    for (std::uint32_t count = 1; count <= columns[i].count; ++count) {
      if (!kept[agent++]) continue;
      for (MixRange* const range : {&choice.range, &choice_by_class.range}) {
        range->least[i] = std::max(range->least[i], count);
        range->most[i] = std::max(range->most[i], count);
      }
    }
  }
}

Mix Offers::present() const {
  Mix counts;
  for (const AgentClass& agents : columns) counts.push_back(agents.count);
  return counts;
}

Mix Offers::totals_of(const Mix& placed) const {
  Mix totals(choice_by_class.prices.size());
  for (std::size_t i = 0; i < placed.size(); ++i) totals[origin[i]] += placed[i];
  return totals;
}

std::uint32_t Offers::added(const Mix& placed, std::size_t column) const {
  return placed[column] - std::min(placed[column], columns[column].count);
}

Mix Offers::added_by_site(const Mix& placed) const {
  Mix counts(sites.size());
  for (std::size_t i = 0; i < placed.size(); ++i) {
    if (site[i] != kNowhere) counts[site[i]] += added(placed, i);
  }
  return counts;
}

bool Offers::allows(const Mix& placed) const {
  MixRange unused = choice.range;
  return !divide_exceeded_limit(placed, unused);
}

bool Offers::divide_exceeded_limit(const Mix& placed, MixRange& range) const {
  const Mix by_site = added_by_site(placed);
  for (std::uint32_t s = 0; s < sites.size(); ++s) {
    if (by_site[s] <= sites[s].free.value_or(UINT32_MAX)) continue;
    // The most expensive agents get the site's free places first, because they are usually the
    // largest.
    std::multimap<std::int64_t, std::size_t, std::greater<>> by_price;
    for (std::size_t i = 0; i < placed.size(); ++i) {
      if (site[i] == s) by_price.emplace(added(placed, i) > 0 ? choice.prices[i] : -1, i);
    }
    std::uint32_t left = *sites[s].free;
    for (const auto& [price, i] : by_price) {
      const std::uint32_t share = std::min(left, added(placed, i));
      range.most[i] = std::min(range.most[i], columns[i].count + share);
      left -= share;
    }
    return true;
  }
  const Mix totals = totals_of(placed);
  for (std::uint32_t of_class = 0; of_class < totals.size(); ++of_class) {
    const std::uint32_t most = std::max(choice_by_class.range.most[of_class], placed[of_class]);
    if (totals[of_class] <= most) continue;
    // A class that can grow has one copy for each site (see offers.hpp), and the class's limit
    // applies to the class and its copies together. Take one agent at a time from the copy that has
    // the most agents, until the total is within that limit.
    std::multimap<std::uint32_t, std::size_t, std::greater<>> by_count;
    for (std::size_t i = totals.size(); i < placed.size(); ++i) {
      if (origin[i] == of_class) by_count.emplace(placed[i], i);
    }
    for (std::uint32_t total = totals[of_class]; total > most; --total) {
      auto largest = by_count.extract(by_count.begin());
      --largest.key();
      by_count.insert(std::move(largest));
    }
    for (const auto& [count, i] : by_count) range.most[i] = count;
    range.most[of_class] = std::max(range.least[of_class], placed[of_class]);
    return true;
  }
  return false;
}

Int128 Offers::purchase_price(const Mix& placed) const {
  Int128 sum = 0;
  for (std::size_t i = 0; i < placed.size(); ++i)
    sum += Int128{added(placed, i)} * columns[i].purchase_price.value_or(0);
  return sum;
}

Int128 Offers::monthly_price(const Mix& placed) const {
  Int128 sum = 0;
  for (std::size_t i = 0; i < placed.size(); ++i)
    sum += Int128{placed[i]} * columns[i].price.value_or(0);
  return sum;
}

void Offers::apply(const Mix& placed, Scenario& scenario) const {
  std::uint32_t new_agents = 0;
  for (std::size_t i = 0; i < placed.size(); ++i) {
    new_agents += added(placed, i);
    scenario.cluster[i].count = placed[i];
  }
  const EveryAgentRules every_agent(scenario);
  for (FrameworkSpec& framework : scenario.frameworks) {
    if (framework.service && every_agent.apply_to(framework, framework.service->task.rules))
      framework.service->instances += new_agents;
  }
  follow_agents(scenario);
  // Shrink the classes only after all classes have grown, so that a fault that names a removed
  // agent can be redirected to a new agent.
  for (std::size_t i = 0; i < placed.size(); ++i)
    scenario.cluster[i].count = std::max(placed[i], columns[i].count);
  for (std::uint32_t i = 0; i < placed.size(); ++i) resize_class(scenario, i, placed[i]);
}

}  // namespace meseta::planning
