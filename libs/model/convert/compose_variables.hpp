// ComposeVariables are the values that Compose puts in place of `$NAME` and `${NAME:-default}`.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "model/convert/foreign_value.hpp"

namespace meseta::convert {

class ComposeVariables {
 public:
  using Values = std::map<std::string, std::string>;

  ComposeVariables(Values values, ForeignNotes& notes)
      : values_(std::move(values)), notes_(notes) {}

  // Those that there are win.
  void add(Values values) { values_.merge(values); }
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const;

  // In all values, not in keys.
  [[nodiscard]] Result<void> interpolate(YamlNode& node, const Sources& sources);
  // Lines `NAME=value`, as in `.env`.
  [[nodiscard]] Result<Values> parse(std::string_view text, const std::string& path);

 private:
  Result<std::string> expand(std::string_view text, int depth);
  Result<std::string> substitute(std::string_view term, int depth);
  Result<std::string> take_value(std::string_view& text);

  Values values_;
  Values earlier_;  // Of the file that is being parsed.
  ForeignNotes& notes_;
  std::uint32_t line_ = 1;
  std::size_t inserted_bytes_ = 0;
};

}  // namespace meseta::convert
