#include "planning/sweep/sweep_files.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <numeric>
#include <string_view>

#include "model/results/account_text.hpp"
#include "model/results/csv.hpp"
#include "model/results/loss_text.hpp"
#include "planning/sweep/recommendation.hpp"
#include "text/json_writer.hpp"

namespace meseta::planning {

namespace {

constexpr std::array<std::string_view, 9> kStatistics{
    "runs", "mean", "low", "high", "min", "max", "difference", "difference_low", "difference_high"};
// The text of each statistic in kStatistics. An empty string means that the statistic has no value.
using Statistics = std::array<std::string, kStatistics.size()>;

// Formats a number with twelve significant digits, which hides floating-point rounding errors.
std::string statistic_text(double value) {
  std::array<char, 32> text{};
  return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value,
                                     std::chars_format::general, 12)
                           .ptr};
}

std::optional<Statistics> statistics_of(const SweepFindings& findings, std::size_t cell,
                                        std::size_t column) {
  const auto figure = findings.figure(cell, column);
  if (!figure) return std::nullopt;
  const auto low = [](const std::optional<Interval>& of) {
    return of ? statistic_text(of->low) : "";
  };
  const auto high = [](const std::optional<Interval>& of) {
    return of ? statistic_text(of->high) : "";
  };
  const auto difference = findings.difference(std::array{cell}, std::array{std::size_t{0}}, column);
  const std::optional<Interval> spread = difference ? difference->interval : std::nullopt;
  return Statistics{std::to_string(figure->runs),
                    statistic_text(figure->mean),
                    low(figure->interval),
                    high(figure->interval),
                    statistic_text(figure->min),
                    statistic_text(figure->max),
                    difference ? statistic_text(difference->mean) : "",
                    low(spread),
                    high(spread)};
}

// Returns the exact value of a run's metric as a decimal number, or an empty string if the run has
// no value.
std::string value_in_files(const SweepFindings& findings, std::size_t run, std::size_t column) {
  const std::optional<std::int64_t>& value = findings.rows()[run].values[column];
  return value ? decimal(*value, decimals_in_files(findings.plan().columns[column].unit)) : "";
}

std::string axes_as_csv(const Grid& grid) {
  std::string text;
  for (const Axis& axis : grid.axes()) text += csv_field(axis.path) + ",";
  return text;
}

std::string cell_as_csv(const Grid& grid, std::size_t cell) {
  std::string text;
  for (const std::string& label : grid.labels(cell)) text += csv_field(label) + ",";
  return text;
}

void write_cell(JsonWriter& json, const Grid& grid, std::size_t cell) {
  json.key("cell").open_object(JsonWriter::Shape::Flat);
  const std::vector<std::string> labels = grid.labels(cell);
  for (std::size_t i = 0; i < labels.size(); ++i) json.key(grid.axes()[i].path).text(labels[i]);
  json.close();
}

void write_cell_caveats(JsonWriter& json, const Cell& cell) {
  if (!cell.losses.empty()) write_losses(json, loss_summaries(cell.losses));
  if (!cell.unpriced_note.empty()) json.key("unpriced").text(cell.unpriced_note);
}

void write_texts(JsonWriter& json, const std::vector<std::string>& texts) {
  json.open_array(JsonWriter::Shape::Flat);
  for (const std::string& text : texts) json.text(text);
  json.close();
}

void write_number(JsonWriter& json, const std::string& text) {
  text.empty() ? json.null() : json.raw(text);
}

void end_line(std::string& text) {
  if (!text.ends_with('\n')) text += '\n';
}

// Returns the order of the columns in runs.csv. The preemption metrics come last, so that programs
// can read the other columns by position.
std::vector<std::size_t> order_in_csv(const std::vector<Column>& columns) {
  std::vector<std::size_t> order(columns.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_partition(order.begin(), order.end(), [&](std::size_t i) {
    return !columns[i].name.starts_with("preemptions") &&
           !columns[i].name.starts_with("lost_work.");
  });
  return order;
}

}  // namespace

std::string runs_csv(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::string text = axes_as_csv(plan.grid) + "seed,digest,error";
  const std::vector<std::size_t> order = order_in_csv(plan.columns);
  for (const std::size_t i : order) text += "," + csv_field(plan.columns[i].name);
  for (std::size_t run = 0; run < plan.runs(); ++run) {
    const Row& row = findings.rows()[run];
    text += "\n" + cell_as_csv(plan.grid, plan.cell_of(run)) + std::to_string(plan.seed_of(run)) +
            "," + row.digest + "," + csv_field(row.error);
    for (const std::size_t i : order) text += "," + value_in_files(findings, run, i);
  }
  return text + "\n";
}

std::string runs_json_lines(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::string text;
  for (std::size_t run = 0; run < plan.runs(); ++run) {
    const Row& row = findings.rows()[run];
    JsonWriter json(text);
    json.open_object(JsonWriter::Shape::Flat);
    write_cell(json, plan.grid, plan.cell_of(run));
    json.key("seed").number(plan.seed_of(run));
    json.key("digest").text(row.digest);
    json.key("error").text(row.error);
    write_texts(json.key("violations"), row.violations);
    write_texts(json.key("warnings"), row.warnings);
    write_cell_caveats(json, plan.cells[plan.cell_of(run)]);
    json.key("figures").open_object(JsonWriter::Shape::Flat);
    for (std::size_t i = 0; i < plan.columns.size(); ++i) {
      write_number(json.key(plan.columns[i].name), value_in_files(findings, run, i));
    }
    json.close();
    json.close();
    end_line(text);
  }
  return text;
}

std::string cells_csv(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::string text = axes_as_csv(plan.grid) + "figure";
  for (const std::string_view name : kStatistics) (text += ",") += name;
  for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
    for (std::size_t i = 0; i < plan.columns.size(); ++i) {
      const auto statistics = statistics_of(findings, cell, i);
      if (!statistics) continue;
      text += "\n" + cell_as_csv(plan.grid, cell) + csv_field(plan.columns[i].name);
      for (const std::string& number : *statistics) (text += ",") += number;
    }
  }
  return text + "\n";
}

std::string cells_json_lines(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  const std::vector<std::size_t> best = recommendation_of(findings).cells;
  std::string text;
  for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
    JsonWriter json(text);
    json.open_object(JsonWriter::Shape::Flat);
    write_cell(json, plan.grid, cell);
    json.key("meets_goals").boolean(findings.meets_goals(cell));
    json.key("recommended").boolean(std::ranges::count(best, cell) > 0);
    write_replay(plan.replay, json);
    write_cell_caveats(json, plan.cells[cell]);
    json.key("figures").open_object(JsonWriter::Shape::Flat);
    for (std::size_t i = 0; i < plan.columns.size(); ++i) {
      const auto statistics = statistics_of(findings, cell, i);
      if (!statistics) continue;
      json.key(plan.columns[i].name).open_object(JsonWriter::Shape::Flat);
      for (std::size_t k = 0; k < kStatistics.size(); ++k)
        write_number(json.key(kStatistics[k]), (*statistics)[k]);
      json.close();
    }
    json.close();
    json.close();
    end_line(text);
  }
  return text;
}

}  // namespace meseta::planning
