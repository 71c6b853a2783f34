// money_figures.hpp presents the cost of a run as text, as JSON and as measures for goals. All
// amounts are in millionths of the currency.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/int128.hpp"
#include "model/results/measures.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// The prefix of the goal path for a role's cost. The role's name follows the prefix.
inline constexpr std::string_view kRoleMoney = "money.roles.";

// Formats a rounded amount, such as `12,346 EUR`, `280.32 EUR` or `0.0042 EUR`. `currency` may be
// empty.
[[nodiscard]] std::string money_text(Int128 millionths, std::string_view currency);
// Writes the amount as a JSON number in units of the currency, without rounding, such as 280.32.
void write_money(JsonWriter& json, Int128 millionths);

// Returns the costs as measures for goals, or an empty list if the scenario has no prices. An
// amount that is too large for a Measure is marked as absent.
[[nodiscard]] std::vector<NamedMeasure> money_measures(const Money& money);
// Returns the rows of the cost table: the column names, the `roles_max` roles with the highest
// costs, one row for all other roles, and one row for idle resources.
[[nodiscard]] std::vector<std::vector<std::string>> money_rows(const Money& money,
                                                               std::size_t roles_max);
// Returns a sentence that says which agents are left out of the costs because they have no price.
// Returns an empty string if all agents have a price, or if no agent has one.
[[nodiscard]] std::string unpriced_note(const Money& money);

}  // namespace meseta
