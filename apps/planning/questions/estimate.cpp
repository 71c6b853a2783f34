#include "planning/questions/estimate.hpp"

#include <algorithm>
#include <cmath>

#include "model/results/measure.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

std::string with_tenths(double value) {
  const auto tenths = static_cast<std::uint64_t>(std::llround(value * 10));
  return with_separators(tenths / 10) + (tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10));
}

std::string range_in_brackets(const Estimate& figure) {
  return " (" + with_tenths(figure.min) + " to " + with_tenths(figure.max) + ")";
}

}  // namespace

Estimate Estimate::of(std::span<const double> values) {
  MeanOfSeeds found = mean_of_seeds(values);
  if (found.interval) found.interval->low = std::max(found.interval->low, 0.0);
  return {found.mean, found.interval, std::ranges::min(values), std::ranges::max(values)};
}

Estimate Estimate::of_outcomes(std::vector<double> values) {
  Estimate estimate = of(values);
  std::ranges::sort(values);
  estimate.likely = values[values.size() / 2];
  return estimate;
}

std::string Estimate::text() const {
  if (likely && varies()) return with_tenths(*likely) + range_in_brackets(*this);
  return with_tenths(mean) +
         (varies() && interval ? " ± " + with_tenths(interval->high - mean) : "");
}

std::string Estimate::words(const std::string& noun) const {
  const auto whole = static_cast<std::uint64_t>(std::llround(likely.value_or(mean)));
  if (!varies()) return counted(whole, noun);
  if (likely) return counted(whole, noun) + range_in_brackets(*this);
  return "about " + (mean < 10 ? with_tenths(mean) : with_separators(whole)) + " " + noun + "s";
}

PageChart::Point Estimate::point() const {
  if (!varies()) return {.value = mean};
  if (likely) return {likely, min, max};
  if (!interval) return {.value = mean};
  return {mean, interval->low, interval->high};
}

void Estimate::write(JsonWriter& json) const {
  json.open_object(JsonWriter::Shape::Flat);
  write_decimal(json.key("mean"), mean);
  if (interval) {
    write_decimal(json.key("low"), interval->low);
    write_decimal(json.key("high"), interval->high);
  }
  write_decimal(json.key("min"), min);
  write_decimal(json.key("max"), max);
  if (likely) write_decimal(json.key("likely"), *likely);
  json.close();
}

std::string percent_text(double share) { return with_tenths(share * 100) + " %"; }

void write_decimal(JsonWriter& json, double value) {
  if (value >= 1e12) return json.number(static_cast<std::uint64_t>(value));
  json.fixed(std::llround(value * 1e6), 6);
}

}  // namespace meseta::planning
