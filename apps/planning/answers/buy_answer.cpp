#include "planning/answers/buy_answer.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <tuple>

#include "planning/money/money_text.hpp"
#include "planning/search/purchase.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kNamedClassesMax = 4;
constexpr std::size_t kNamedSitesMax = 6;
constexpr std::size_t kChartedMixClassesMax = 20;

// Spells out numbers up to twelve. In the answer, this distinguishes the counts per site from the
// counts per agent class, which are written in digits.
std::string small_number_word(std::uint32_t number) {
  constexpr std::array kWords{"none",  "one",   "two",  "three", "four",   "five",  "six",
                              "seven", "eight", "nine", "ten",   "eleven", "twelve"};
  return number < kWords.size() ? kWords.at(number) : with_separators(number);
}

// Lists the agents that `more` has in excess of `fewer`, as in `8 large and 4 small`. Both
// arguments hold one count per agent class.
std::string surplus_text(const Offers& offers, const Mix& more, const Mix& fewer) {
  std::multimap<std::int64_t, std::size_t, std::greater<>> by_price;
  for (std::size_t i = 0; i < more.size(); ++i) {
    if (more[i] > fewer[i]) by_price.emplace(offers.choice.prices[i], i);
  }
  std::vector<std::string> items;
  std::uint64_t others = 0;
  for (const auto& [price, i] : by_price) {
    const std::uint32_t count = more[i] - fewer[i];
    if (items.size() == kNamedClassesMax) others += count;
    if (others == 0) items.push_back(with_separators(count) + " " + offers.columns[i].name);
  }
  if (others > 0) items.push_back(counted(others, "other agent"));
  return listed_in_words(items, items.size());
}

// Returns, for each agent class, how many of the present agents remain in the mix `placed`.
Mix remaining_totals(const Offers& offers, Mix placed) {
  for (std::size_t i = 0; i < placed.size(); ++i) placed[i] -= offers.added(placed, i);
  return offers.totals_of(placed);
}

// Maps the name of each site to the number of new agents per class at that site. New agents without
// a site are listed under the empty name.
std::map<std::string, Mix> new_agents_by_site(const Offers& offers, const Mix& placed) {
  std::map<std::string, Mix> by_site;
  for (std::size_t i = 0; i < placed.size(); ++i) {
    if (offers.added(placed, i) == 0) continue;
    Mix& totals = by_site[offers.site[i] == kNowhere ? "" : offers.sites[offers.site[i]].name];
    totals.resize(offers.choice_by_class.prices.size());
    totals[offers.origin[i]] += offers.added(placed, i);
  }
  return by_site;
}

// Returns sentences that say where the new agents are installed and what is assumed about them.
std::string new_agents_text(const BoughtMix& bought) {
  const Offers& offers = bought.offers;
  const std::map<std::string, Mix> by_site = new_agents_by_site(offers, *bought.mix);
  std::string text;
  std::size_t named = 0;
  for (const auto& [site, totals] : by_site) {
    if (site.empty() || ++named > kNamedSitesMax) continue;
    text += bought.short_name(site) + " gets " + surplus_text(offers, totals, Mix(totals.size())) +
            (named < std::min(kNamedSitesMax, by_site.size() - by_site.count("")) ? "; " : ". ");
  }
  if (named > kNamedSitesMax) text += "The table below has all domains. ";
  std::vector<std::string> new_sites;
  for (const Offers::Site& site : offers.sites) {
    if (site.is_new && by_site.contains(site.name)) new_sites.push_back(site.name);
  }
  if (!new_sites.empty())
    text += "No agent is in " + listed_in_words(new_sites, kNamedSitesMax) + " today. ";
  if (named > 0 && bought.scenario.free_places.empty())
    text += "The scenario has no free_places, so each domain is assumed to have space. ";
  if (by_site.contains("")) {
    text +=
        "New agents without a domain are assumed to fail one by one. If they share a rack, "
        "give each class its domain. ";
  }
  if (!text.empty()) text.pop_back();
  return text;
}

void add_mix_table(const BoughtMix& bought, Answer& answer) {
  const Offers& offers = bought.offers;
  const Mix totals = offers.totals_of(*bought.mix);
  Answer::Table table{.title = "The agents",
                      .rows = {{"class", "today", "planned", "unit price", "price per month"}}};
  if (offers.has_purchase_prices)
    table.rows[0] = {"class", "today", "planned", "purchase price", "monthly price"};
  PageChart chart{.kind = PageChart::Kind::Bars,
                  .title = "Agents of each class",
                  .steps_title = "class",
                  .series = {{.name = "today"}, {.name = "planned"}}};
  std::vector<std::size_t> order(totals.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, std::greater<>(), [&](std::size_t i) {
    const std::uint32_t today = offers.columns[i].count;
    return std::tuple(totals[i] != today, totals[i], today);
  });
  for (const std::size_t i : order) {
    const AgentClass& agents = offers.columns[i];
    const auto money = [&](const std::optional<std::int64_t>& price, Int128 count) {
      return price ? money_text(count * *price, bought.scenario.currency) : "-";
    };
    const bool once = offers.has_purchase_prices;
    table.add([&] {
      return std::vector{agents.name, with_separators(agents.count), with_separators(totals[i]),
                         money(once ? agents.purchase_price : agents.price, 1),
                         money(agents.price, once ? 1 : totals[i])};
    });
    if (totals[i] > agents.count_max.value_or(UINT32_MAX))
      answer.notes.push_back("The class " + agents.name +
                             " is above its count_max, because that many of its agents must stay.");
    if (chart.steps.size() == kChartedMixClassesMax) continue;
    chart.steps.push_back(agents.name);
    chart.series[0].points.push_back({.value = agents.count});
    chart.series[1].points.push_back({.value = totals[i]});
  }
  answer.tables.push_back(std::move(table));
  answer.charts.push_back(std::move(chart));
}

// Returns the purchase price of the agents that are already owned. The prices that the search
// compares include this amount, although it has already been paid.
Int128 price_of_owned_agents(const Offers& offers) {
  const Mix present = offers.present();
  return offers.choice.price_of(present) - offers.monthly_price(present) * offers.months;
}

}  // namespace

std::string listed_in_words(std::vector<std::string> items, std::size_t items_max) {
  if (const std::size_t all = items.size(); all > items_max + 1) {
    items.resize(items_max);
    items.push_back(with_separators(all - items_max) + " more");
  }
  std::string text;
  for (std::size_t i = 0; i < items.size(); ++i)
    text += (i == 0 ? "" : i + 1 < items.size() ? ", " : " and ") + items[i];
  return text;
}

std::string Growth::load_text() const {
  return per_million == 0 ? "Today's load" : "Today's load plus " + text;
}

std::string BoughtMix::short_name(const std::string& domain) const {
  const auto last_name = [](const std::string& path) { return path.substr(path.rfind('/') + 1); };
  const auto is_namesake = [&](const Offers::Site& site) {
    return site.name != domain && last_name(site.name) == last_name(domain);
  };
  return std::ranges::any_of(offers.sites, is_namesake) ? domain : last_name(domain);
}

std::string BoughtMix::cost_text(Int128 price) const {
  if (!offers.has_purchase_prices) return monthly_text(price, scenario.currency);
  const bool has_monthly = has_priced_class(scenario);
  return money_text(price - price_of_owned_agents(offers), scenario.currency) +
         (has_monthly ? " over " + counted(offers.months, "month") : "");
}

std::string BoughtMix::change_text(const Mix& some) const {
  const Mix remaining = remaining_totals(offers, some);
  const std::string bought = surplus_text(offers, offers.totals_of(some), remaining);
  const std::string given_up = surplus_text(offers, offers.totals_of(offers.present()), remaining);
  std::string text = "buy " + (bought.empty() ? "nothing" : bought);
  if (bought.empty() && given_up.empty()) return text;
  const Int128 once = offers.purchase_price(some);
  const Int128 monthly = offers.monthly_price(some) - offers.monthly_price(offers.present());
  if (once > 0 || (given_up.empty() && monthly == 0))
    text += " for " + money_text(once, scenario.currency);
  if (given_up.empty()) {
    if (monthly == 0) return text;
    return text + (once > 0 ? " and " : " for ") + monthly_text(monthly, scenario.currency);
  }
  return text + " and give up " + given_up +
         (monthly == 0  ? ", at the same monthly price"
          : monthly > 0 ? ", which adds " + monthly_text(monthly, scenario.currency)
                        : ", which saves " + monthly_text(-monthly, scenario.currency));
}

std::string BoughtMix::sites_text(const Mix& some) const {
  const Mix counts = offers.added_by_site(some);
  std::map<std::uint32_t, std::vector<std::string>, std::greater<>> by_count;
  std::size_t used = 0;
  for (std::size_t s = 0; s < counts.size(); ++s) {
    if (counts[s] > 0 && ++used <= kNamedSitesMax)
      by_count[counts[s]].push_back((offers.sites[s].is_new ? "the new " : "") +
                                    short_name(offers.sites[s].name));
  }
  if (used > kNamedSitesMax) return "in " + counted(used, "domain");
  std::string text;
  for (const auto& [count, names] : by_count) {
    text += (text.empty() ? "" : ", ") + small_number_word(count) +
            (names.size() > 1 ? " each in " : " in ") + listed_in_words(names, names.size());
  }
  return text;
}

Answer BoughtMix::answer(const std::string& aim) const {
  Answer answer{.question = "buy", .status = mix ? Met : Missed};
  std::vector<std::string> unpriced;
  for (std::size_t i = 0; i < offers.choice_by_class.prices.size(); ++i) {
    const AgentClass& agents = offers.columns[i];
    if (agents.count == 0 && !agents.price && !agents.purchase_price)
      unpriced.push_back(agents.name);
  }
  if (!unpriced.empty()) {
    answer.facts.push_back({"Left out", "Offers without a price were not considered: " +
                                            listed_in_words(unpriced, kNamedClassesMax) + "."});
  }
  if (!mix) {
    answer.sentence = (proven() ? "No purchase " : "No purchase was found that ") + aim;
    answer.notes.emplace_back(
        "Only classes with a price or a purchase_price can grow, up to their count_max" +
        std::string(scenario.free_places.empty() ? "." : " and within the free_places."));
    return answer;
  }
  answer.sentence = change_text(*mix);
  if (*mix == offers.present()) answer.sentence += ": the present cluster " + aim;
  if (const std::string sites = sites_text(*mix); !sites.empty()) answer.sentence += ": " + sites;
  if (const std::string text = new_agents_text(*this); !text.empty())
    answer.facts.push_back({"New agents", text});
  if (has_priced_class(scenario)) {
    answer.facts.push_back(
        {"Price", "The agents that have a price then cost " +
                      monthly_text(offers.monthly_price(*mix), scenario.currency) + "." +
                      (offers.has_purchase_prices ? " Choices are compared by their cost over " +
                                                        counted(offers.months, "month") + "."
                                                  : "")});
  }
  add_mix_table(*this, answer);
  Answer::Table places{
      .title = "Where the new agents go", .left = 2, .rows = {{"domain", "new agents"}}};
  const std::map<std::string, Mix> by_site = new_agents_by_site(offers, *mix);
  for (const auto& one : by_site) {
    if (by_site.size() <= kNamedSitesMax) break;
    places.add([&] {
      return std::vector{one.first, surplus_text(offers, one.second, Mix(one.second.size()))};
    });
  }
  answer.tables.push_back(std::move(places));
  return answer;
}

void BoughtMix::write(JsonWriter& json, const Mix& some) const {
  write_money(json.key("price"), offers.monthly_price(some));
  if (offers.has_purchase_prices) {
    write_money(json.key("purchase_price"), offers.purchase_price(some));
    write_money(json.key("cost"), offers.choice.price_of(some) - price_of_owned_agents(offers));
  }
  const Mix totals = offers.totals_of(some);
  json.key("classes").open_object(JsonWriter::Shape::Flat);
  for (std::size_t i = 0; i < totals.size(); ++i)
    json.key(offers.columns[i].name).number(totals[i]);
  json.close();
  json.key("buy").open_array();
  for (const auto& [site, added] : new_agents_by_site(offers, some)) {
    for (std::size_t i = 0; i < added.size(); ++i) {
      if (added[i] == 0) continue;
      json.open_object(JsonWriter::Shape::Flat);
      json.key("class").text(offers.columns[i].name);
      site.empty() ? json.key("domain").null() : json.key("domain").text(site);
      json.key("count").number(added[i]);
      json.close();
    }
  }
  json.close();
}

void BoughtMix::write_bound(JsonWriter& json, Int128 price) const {
  price < kBeyondAllPrices ? write_money(json, price - price_of_owned_agents(offers)) : json.null();
}

void BoughtMix::write(JsonWriter& json) const {
  json.key("found").boolean(mix.has_value());
  json.key("currency").text(scenario.currency);
  write_money(json.key("present_price"), offers.monthly_price(offers.present()));
  if (offers.has_purchase_prices) json.key("months").number(offers.months);
  if (mix) write(json, *mix);
  write_bound(json.key("bound"), bound);
  json.key("proven").boolean(proven());
}

}  // namespace meseta::planning
