// PriceTable is the prices of agents as people save them: a column with instance types, classes or
// nodes, and one with prices. docs/planning/importing.md has the forms.
//
// The lists of vendors have rows without a price. So a bad row is an error only if it is needed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta::planning {

class PriceTable {
 public:
  struct Price {
    std::int64_t monthly = 0;  // As AgentClass::price.
    std::string currency;      // Can be empty.
  };

  // `file` is the name in errors.
  [[nodiscard]] static Result<PriceTable> read(std::string_view text, const std::string& file);

  // That of the first of the names that has one. Their case does not matter.
  [[nodiscard]] Result<std::optional<Price>> find(const std::vector<std::string>& names) const;

 private:
  struct Entry {
    std::size_t row = 0;
    std::string cell;
    std::string notes;  // The heading, and the cells for period and currency.
  };

  [[nodiscard]] Result<Price> price_of(const Entry& entry) const;

  std::string file_;
  std::multimap<std::string, Entry> entries_;
  std::string decimal_marks_;  // Those of the numbers that leave no doubt.
};

}  // namespace meseta::planning
