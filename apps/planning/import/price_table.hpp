// PriceTable is the prices of agents as people save them: a column with instance types, classes or
// nodes, and one with prices. docs/reference/imports.md has the forms.
//
// The lists of vendors have rows without a price. So a bad row is an error only if it is needed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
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
    bool spot = false;
  };
  // A number is 0 if it is not listed, or cannot be read.
  struct Type {
    std::string name;
    std::int64_t cpus = 0;  // In the units of SeenAmounts, like the next.
    std::int64_t mem = 0;
    std::int64_t pods = 0;
    bool has_gpus = false;
    std::string architecture;  // As Kubernetes names it. Can be empty.
  };
  enum class Detail : std::uint8_t { Cpus, Memory, Gpus, Pods, Architecture, Capacity };

  // `file` is the name in errors.
  [[nodiscard]] static Result<PriceTable> read(std::string_view text, const std::string& file);

  // That of the first of the names that has one. Their case does not matter. A price of the other
  // capacity type counts only if the name has none of the wanted one.
  [[nodiscard]] Result<std::optional<Price>> find(const std::vector<std::string>& names,
                                                  bool spot) const;
  [[nodiscard]] bool has_spot_prices() const { return has_spot_prices_; }
  // By their names in lower case, from the column that has one of the `known` names. Empty if the
  // table has no sizes.
  [[nodiscard]] std::map<std::string, Type> types(const std::set<std::string>& known) const;

 private:
  struct Entry {
    std::size_t row = 0;
    std::string cell;
    std::string notes;  // The heading, and the cells for period and currency.
    bool spot = false;
    std::map<Detail, std::string> details = {};
    std::string name = {};
    std::size_t name_column = 0;
  };

  [[nodiscard]] Result<Price> price_of(const Entry& entry) const;
  [[nodiscard]] Type type_of(Entry entry) const;

  std::string file_;
  std::multimap<std::string, Entry> entries_;
  std::string decimal_marks_;  // Those of the numbers that leave no doubt.
  std::string memory_heading_;
  bool has_spot_prices_ = false;
};

}  // namespace meseta::planning
