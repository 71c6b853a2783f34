#include "planning/answers/buy_answer.hpp"

#include <algorithm>
#include <numeric>

#include "planning/money/money_text.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::ptrdiff_t kNamedClassesMax = 4;
constexpr std::size_t kChartedMixClassesMax = 20;

}  // namespace

Mix BoughtMix::present() const {
  Mix counts;
  for (const AgentClass& agents : scenario.cluster) counts.push_back(agents.count);
  return counts;
}

std::string BoughtMix::text_of(const Mix& some) const {
  const auto classes = std::ssize(some) - std::ranges::count(some, 0U);
  if (classes > kNamedClassesMax) {
    return counted(std::accumulate(some.begin(), some.end(), 0ULL), "agent") + " of " +
           std::to_string(classes) + " classes";
  }
  std::string text;
  for (std::size_t i = 0; i < some.size(); ++i) {
    if (some[i] > 0)
      text +=
          (text.empty() ? "" : " + ") + with_separators(some[i]) + " " + scenario.cluster[i].name;
  }
  return text.empty() ? "no agent" : text;
}

std::string BoughtMix::bound_text() const {
  if (bound >= kBeyondAllPrices) return "";
  return " The lower bound is " + monthly_text(bound, scenario.currency) +
         (proven() ? ", and this mix reaches it." : ".");
}

Answer BoughtMix::answer(const std::string& aim) const {
  Answer answer{.question = "buy", .status = mix ? Met : Missed};
  if (!mix) {
    answer.sentence = (proven() ? "No mix " : "No mix was found that ") + aim;
    answer.notes.emplace_back("Only classes with a price can grow, up to their count_max.");
    return answer;
  }
  const std::string& currency = scenario.currency;
  const Int128 price = choice.price_of(*mix);
  const Int128 more = price - choice.price_of(present());
  const std::string change = more == 0  ? "as much as today"
                             : more > 0 ? money_text(more, currency) + " more than today"
                                        : money_text(-more, currency) + " less than today";
  answer.sentence = (proven() ? "The cheapest mix that " : "The best mix found that ") + aim +
                    " is " + text_of(*mix) + ", for " + monthly_text(price, currency) + ", " +
                    change;
  answer.headlines = {
      {"Price", monthly_text(price, currency), change},
      {"Lower bound", monthly_text(bound, currency), proven() ? "reached" : "not reached"}};
  Answer::Table table{.title = "The mix",
                      .rows = {{"class", "today", "planned", "price of one", "price a month"}}};
  PageChart chart{.kind = PageChart::Kind::Bars,
                  .title = "Agents of each class",
                  .steps_title = "class",
                  .series = {{.name = "today"}, {.name = "planned"}}};
  std::vector<std::size_t> order(mix->size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, std::greater<>(), [&](std::size_t i) {
    return std::pair((*mix)[i], scenario.cluster[i].count);
  });
  std::uint64_t unpriced = 0;
  for (const std::size_t i : order) {
    const AgentClass& agents = scenario.cluster[i];
    const auto price_of = [&](Int128 count) {
      return agents.price ? money_text(count * *agents.price, currency) : "-";
    };
    table.add([&] {
      return std::vector{agents.name, with_separators(agents.count), with_separators((*mix)[i]),
                         price_of(1), price_of((*mix)[i])};
    });
    if (!agents.price) unpriced += agents.count;
    if ((*mix)[i] > agents.count_max.value_or(UINT32_MAX))
      answer.notes.push_back("The class " + agents.name +
                             " is above its count_max, as so many of its agents must stay.");
    if (chart.steps.size() == kChartedMixClassesMax) continue;
    chart.steps.push_back(agents.name);
    chart.series[0].points.push_back({.value = agents.count});
    chart.series[1].points.push_back({.value = (*mix)[i]});
  }
  if (unpriced > 0)
    answer.notes.push_back("The mix keeps " + counted(unpriced, "agent") + " without a price.");
  answer.tables = {table};
  answer.charts = {chart};
  return answer;
}

void BoughtMix::write(JsonWriter& json, const Mix& some) const {
  write_money(json.key("price"), choice.price_of(some));
  json.key("classes").open_object(JsonWriter::Shape::Flat);
  for (std::size_t i = 0; i < some.size(); ++i) json.key(scenario.cluster[i].name).number(some[i]);
  json.close();
}

void BoughtMix::write(JsonWriter& json) const {
  json.key("found").boolean(mix.has_value());
  json.key("currency").text(scenario.currency);
  write_money(json.key("present_price"), choice.price_of(present()));
  if (mix) write(json, *mix);
  json.key("bound");
  bound < kBeyondAllPrices ? write_money(json, bound) : json.null();
  json.key("proven").boolean(proven());
}

}  // namespace meseta::planning
