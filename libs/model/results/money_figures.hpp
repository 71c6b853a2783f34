// Money figures are what a run costs, for people, for JSON and for goals. Amounts are in
// millionths.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/int128.hpp"
#include "model/results/measures.hpp"
#include "text/json_writer.hpp"

namespace meseta {

// The path of what a role pays is this and its name.
inline constexpr std::string_view kRoleMoney = "money.roles.";

// `12,346 EUR`, `280.32 EUR` or `0.0042 EUR`. The currency can be empty.
[[nodiscard]] std::string money_text(Int128 millionths, std::string_view currency);
// A number of whole units with all its digits, such as 280.32.
void write_money(JsonWriter& json, Int128 millionths);

// None without prices. An amount that does not fit a Measure is absent.
[[nodiscard]] std::vector<NamedMeasure> money_measures(const Money& money);
// The names of the columns, the roles that pay most, the sum of the others, and what is idle.
[[nodiscard]] std::vector<std::vector<std::string>> money_rows(const Money& money,
                                                               std::size_t roles_max);
// A sentence. Empty if all agents have a price, or none.
[[nodiscard]] std::string unpriced_note(const Money& money);

}  // namespace meseta
