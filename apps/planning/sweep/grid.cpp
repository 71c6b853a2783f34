#include "planning/sweep/grid.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "engine/base/number_text.hpp"
#include "model/results/measure.hpp"
#include "model/traces/table.hpp"
#include "text/flag_value.hpp"

namespace meseta::planning {

namespace {

std::vector<std::string_view> values_between_commas(std::string_view text) {
  std::vector<std::string_view> values;
  std::size_t begin = 0;
  int depth = 0;
  char quote = '\0';
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i == text.size() || (text[i] == ',' && depth == 0 && quote == '\0')) {
      values.push_back(trimmed(text.substr(begin, i - begin)));
      begin = i + 1;
    } else if (quote != '\0') {
      if (text[i] == quote) quote = '\0';
    } else if (text[i] == '"' || text[i] == '\'') {
      quote = text[i];
    } else if (text[i] == '[' || text[i] == '{') {
      ++depth;
    } else if (text[i] == ']' || text[i] == '}') {
      --depth;
    }
  }
  return values;
}

// Appends the value `text` to `values`, or all values of the range if `text` is a range. An error's
// message describes what was expected.
Result<void> add_values(std::string_view text, std::vector<std::string>& values) {
  const std::size_t dots = text.find("..");
  const auto first = parse_thousandths(text.substr(0, dots));
  if (dots == std::string_view::npos || !first) {
    if (text.empty()) return refuse("a list without empty values");
    values.emplace_back(text);
    return {};
  }
  const std::string_view rest = text.substr(dots + 2);
  const std::size_t colon = rest.find(':');
  const auto last = parse_thousandths(rest.substr(0, colon));
  const auto step =
      colon == std::string_view::npos ? 1000 : parse_thousandths(rest.substr(colon + 1));
  if (!last || !step || *step == 0 || *last < *first) {
    return refuse("an ascending range such as 10..20 or 0.5..2:0.25");
  }
  const std::int64_t steps = (*last - *first) / *step;
  if (static_cast<std::size_t>(steps) + values.size() >= kCellsMax) {
    return refuse("at most " + with_separators(kCellsMax) + " values");
  }
  for (std::int64_t i = 0; i <= steps; ++i) values.push_back(decimal(*first + i * *step, 3));
  return {};
}

}  // namespace

Result<Axis> parse_axis(const std::string& text) {
  const std::size_t equals = text.find('=');
  if (equals == 0 || equals == std::string::npos) {
    return invalid_value("--vary", text, "PATH=A,B,C, such as cluster.rack-a.count=10,20,30");
  }
  Axis axis{.path = text.substr(0, equals)};
  if (axis.path == "seed")
    return invalid_value("--vary", text, "another path; seeds are set by --seeds");
  for (const std::string_view value :
       values_between_commas(std::string_view(text).substr(equals + 1))) {
    if (auto added = add_values(value, axis.values); !added) {
      return invalid_value("--vary", text, added.error().message);
    }
  }
  if (std::set(axis.values.begin(), axis.values.end()).size() < axis.values.size()) {
    return invalid_value("--vary", text, "a list without duplicate values");
  }
  axis.labels = axis.values;
  return axis;
}

std::vector<double> positions_on(const Axis& axis) {
  for (const auto parse : {parse_thousandths, parse_duration, parse_odds}) {
    std::vector<double> positions;
    for (const std::string& value : axis.values) {
      const auto number = parse(value);
      if (!number || (!positions.empty() && static_cast<double>(*number) <= positions.back()))
        break;
      positions.push_back(static_cast<double>(*number));
    }
    if (positions.size() == axis.values.size() && positions.size() > 1) return positions;
  }
  return {};
}

Result<void> Grid::add(Axis axis) {
  if (std::any_of(axes_.begin(), axes_.end(),
                  [&](const Axis& one) { return one.path == axis.path; })) {
    return invalid_value("--vary", axis.path,
                         "each path only once, with all its values in one list");
  }
  if (cells_ * axis.values.size() > kCellsMax) {
    return refuse("--vary: there are " + with_separators(cells_ * axis.values.size()) +
                  " or more combinations; expected at most " + with_separators(kCellsMax));
  }
  cells_ *= axis.values.size();
  axes_.push_back(std::move(axis));
  return {};
}

std::size_t Grid::step(std::size_t cell, std::size_t axis) const {
  for (std::size_t later = axis + 1; later < axes_.size(); ++later)
    cell /= axes_[later].values.size();
  return cell % axes_[axis].values.size();
}

std::vector<std::string> Grid::labels(std::size_t cell) const {
  std::vector<std::string> labels;
  for (std::size_t i = 0; i < axes_.size(); ++i) labels.push_back(axes_[i].labels[step(cell, i)]);
  return labels;
}

std::vector<std::string> Grid::overrides(std::size_t cell) const {
  std::vector<std::string> overrides;
  for (std::size_t i = 0; i < axes_.size(); ++i) {
    overrides.push_back(axes_[i].path + "=" + axes_[i].values[step(cell, i)]);
  }
  return overrides;
}

std::size_t Grid::main_axis() const {
  const auto rank = [](const Axis& axis) {
    return std::pair(!positions_on(axis).empty(), axis.values.size());
  };
  const auto best = std::max_element(
      axes_.begin(), axes_.end(), [&](const Axis& a, const Axis& b) { return rank(a) < rank(b); });
  return static_cast<std::size_t>(best - axes_.begin());
}

std::vector<CellGroup> Grid::lines() const {
  const std::size_t along = main_axis();
  std::size_t stride = 1;
  for (std::size_t later = along + 1; later < axes_.size(); ++later)
    stride *= axes_[later].values.size();
  std::vector<CellGroup> lines;
  for (std::size_t first = 0; first < cells_; ++first) {
    if (step(first, along) != 0) continue;
    CellGroup& line = lines.emplace_back(CellGroup{.labels = labels(first)});
    line.labels.erase(line.labels.begin() + static_cast<std::ptrdiff_t>(along));
    for (std::size_t i = 0; i < axes_[along].values.size(); ++i)
      line.cells.push_back(first + i * stride);
  }
  return lines;
}

std::string listed_labels(const std::vector<std::string>& labels) {
  std::string text;
  for (const std::string& label : labels) text += (text.empty() ? "" : ", ") + label;
  return text;
}

}  // namespace meseta::planning
