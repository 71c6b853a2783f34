// PriceTable reads agent prices from a table as users save it, with one column of instance types,
// classes or nodes, and one column of prices. docs/reference/imports.md describes the accepted
// forms.
//
// Vendors' lists contain rows without a price, so an invalid row is an error only if its price is
// looked up.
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
    // The monthly price in millionths of the currency, as in AgentClass::price.
    std::int64_t monthly = 0;
    std::string currency;  // The currency, or empty if the table does not name one.
    bool spot = false;
  };
  // The size of an instance type. A number is 0 if the table does not list it or it cannot be
  // parsed.
  struct Type {
    std::string name;
    std::int64_t cpus = 0;  // `cpus` and `mem` are in the units of SnapshotAmounts.
    std::int64_t mem = 0;
    std::int64_t pods = 0;
    bool has_gpus = false;
    // The architecture as Kubernetes names it, or empty if it is not listed.
    std::string architecture;
  };
  enum class Detail : std::uint8_t { Cpus, Memory, Gpus, Pods, Architecture, Capacity };

  // Parses the table in `text`. `file` is the file name to use in error messages.
  [[nodiscard]] static Result<PriceTable> read(std::string_view text, const std::string& file);

  // Returns the price of the first entry of `names` that the table has, ignoring case. `spot`
  // selects the capacity type. A price for the other capacity type is used only if the name has no
  // price for the selected type.
  [[nodiscard]] Result<std::optional<Price>> find(const std::vector<std::string>& names,
                                                  bool spot) const;
  [[nodiscard]] bool has_spot_prices() const { return has_spot_prices_; }
  // Returns the table's instance types, keyed by lower-case name. The names are taken from the
  // column that contains one of the `known` names. The result is empty if the table lists no sizes.
  [[nodiscard]] std::map<std::string, Type> types(const std::set<std::string>& known) const;

 private:
  struct Entry {
    std::size_t row = 0;
    std::string cell;
    // The heading of the price column, followed by the row's cells for period and currency.
    std::string notes;
    bool spot = false;
    std::map<Detail, std::string> details = {};
    std::string name = {};
    std::size_t name_column = 0;
  };

  [[nodiscard]] Result<Price> price_of(const Entry& entry) const;
  [[nodiscard]] Type type_of(Entry entry) const;

  std::string file_;
  std::multimap<std::string, Entry> entries_;
  // The decimal marks (`.`, `,` or both) that occur in the table's unambiguous prices.
  std::string decimal_marks_;
  std::string memory_heading_;
  bool has_spot_prices_ = false;
};

}  // namespace meseta::planning
