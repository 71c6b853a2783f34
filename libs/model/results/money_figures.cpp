#include "model/results/money_figures.hpp"

#include <algorithm>

#include "text/readable.hpp"

namespace meseta {

namespace {

constexpr std::uint64_t kMoneyUnit = 1'000'000;

Uint128 size_of_amount(Int128 amount) {
  return static_cast<Uint128>(amount < 0 ? -amount : amount);
}

// Returns the fractional part of the amount, such as `.25`, or an empty string for a whole amount.
std::string money_decimals(Uint128 millionths) {
  return decimal(static_cast<std::int64_t>(millionths % kMoneyUnit), 6).substr(1);
}

Measure money_measure(Int128 amount) {
  if (amount > INT64_MAX) return Measure::absent(Measure::Unit::Money);
  return {Measure::Unit::Money, static_cast<std::int64_t>(amount)};
}

}  // namespace

std::string money_text(Int128 millionths, std::string_view currency) {
  Uint128 size = size_of_amount(millionths);
  // Amounts of 1,000 or more are rounded to whole units, and others to cents. Very small amounts
  // keep two significant digits.
  Uint128 step = size / kMoneyUnit >= 1000 ? kMoneyUnit : kMoneyUnit / 100;
  while (step > 1 && size < 10 * step) step /= 10;
  size = (size + step / 2) / step * step;
  std::string decimals = money_decimals(size);
  if (decimals.size() == 2) decimals += '0';
  return (millionths < 0 ? "-" : "") +
         with_separators(static_cast<std::uint64_t>(size / kMoneyUnit)) + decimals +
         (currency.empty() ? "" : " ") + std::string(currency);
}

void write_money(JsonWriter& json, Int128 millionths) {
  const Uint128 size = size_of_amount(millionths);
  json.raw((millionths < 0 ? "-" : "") +
           std::to_string(static_cast<std::uint64_t>(size / kMoneyUnit)) + money_decimals(size));
}

std::vector<NamedMeasure> money_measures(const Money& money) {
  if (!money.priced) return {};
  std::vector<NamedMeasure> found{{"money.monthly", money_measure(money.monthly)},
                                  {"money.total", money_measure(money.total)},
                                  {"money.idle", money_measure(money.idle)}};
  for (const auto& [role, total] : money.roles) {
    found.push_back({std::string(kRoleMoney) + role, money_measure(total)});
  }
  return found;
}

std::vector<std::vector<std::string>> money_rows(const Money& money, std::size_t roles_max) {
  std::vector<Money::RoleCost> payers = money.roles;
  std::stable_sort(payers.begin(), payers.end(),
                   [](const auto& a, const auto& b) { return a.total > b.total; });
  if (payers.size() > roles_max) {
    Money::RoleCost others{"(" + counted(payers.size() - roles_max, "other") + ")"};
    for (; payers.size() > roles_max; payers.pop_back()) others.total += payers.back().total;
    payers.push_back(others);
  }
  payers.push_back({"(idle)", money.idle});
  const std::string unit = money.currency.empty() ? "cost" : money.currency;
  std::vector<std::vector<std::string>> rows{
      {"role", "part", unit + " for the run", unit + " a month"}};
  for (const auto& [role, total] : payers) {
    const Fraction part = fraction_of(size_of_amount(total), size_of_amount(money.total));
    rows.push_back({role, to_text(Measure::fraction(part)), money_text(total, ""),
                    money_text(money.monthly * part.millionths / 1'000'000, "")});
  }
  return rows;
}

std::string unpriced_note(const Money& money) {
  constexpr std::size_t kNamedMax = 10;
  const std::vector<std::string>& classes = money.unpriced_classes;
  if (classes.empty()) return "";
  std::string note = "The costs leave out " + counted(money.unpriced_agents, "agent") +
                     " without a price, of the class" + (classes.size() > 1 ? "es " : " ");
  for (std::size_t i = 0; i < std::min(classes.size(), kNamedMax); ++i) {
    note += (i > 0 ? ", " : "") + classes[i];
  }
  if (classes.size() > kNamedMax) note += " and " + counted(classes.size() - kNamedMax, "other");
  return note + ".";
}

}  // namespace meseta
