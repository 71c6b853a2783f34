#include "cli/usage/usage_output.hpp"

#include <algorithm>
#include <span>

#include "model/results/csv.hpp"
#include "text/json_writer.hpp"
#include "text/numbers.hpp"
#include "text/page_values.hpp"
#include "text/readable.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

// Returns the names of the resources to report. The four standard resources always come first, even
// if unused, so that their columns have fixed positions.
std::vector<std::string> summed_resources(const UsageSums& sums) {
  std::vector<std::string> names = {"cpus", "mem", "disk", "gpus"};
  for (const auto& [name, held] : sums.total.held) {
    if (std::count(names.begin(), names.end(), name) == 0) names.push_back(name);
  }
  return names;
}

bool is_summed_in_gb(const std::string& resource) {
  return resource == "mem" || resource == "disk";
}

std::string hours_key(const std::string& resource) {
  return resource + (is_summed_in_gb(resource) ? "_gb_hours" : "_hours");
}

std::string held_hours(const UsageSum& sum, const std::string& resource, unsigned decimals = 6) {
  const auto held = sum.held.find(resource);
  if (held == sum.held.end()) return "0";
  Int128 unit = Int128{3'600'000'000'000} * (is_summed_in_gb(resource) ? 1024 : 1);
  for (unsigned i = 0; i < decimals; ++i) unit /= 10;
  const Int128 rounded = std::min<Int128>((held->second + unit / 2) / unit, INT64_MAX);
  return decimal(static_cast<std::int64_t>(rounded), decimals);
}

Duration mean_recorded_wait(const UsageSum& sum) {
  return Duration{static_cast<std::int64_t>(sum.waited_ns / sum.waits)};
}

std::string usage_seconds(Duration span) { return decimal(span.ns / 1000, 6); }

Duration length_of_gaps(const UsageSums& sums) {
  Duration sum;
  Time counted_to;
  for (const UsageGap& gap : sums.gaps) {
    sum = sum + (std::max(gap.to, counted_to) - std::max(gap.from, counted_to));
    counted_to = std::max(gap.to, counted_to);
  }
  return sum;
}

std::string usage_gaps_text(const UsageSums& sums) {
  constexpr std::size_t kShownMax = 10;
  if (sums.complete()) return "";
  std::string text = "\nThe sums may be too low.";
  text += sums.gaps.empty() ? "\n"
                            : " The record has " + counted(sums.gaps.size(), "gap") + ", " +
                                  to_text(length_of_gaps(sums)) + " in all:\n";
  for (const UsageGap& gap : std::span(sums.gaps).first(std::min(sums.gaps.size(), kShownMax))) {
    text += "  " + utc_text(gap.from.ns) + " for " + to_text(gap.to - gap.from) + ": ";
    if (gap.why == "unrecorded") {
      text += "no master was recording, or its files are missing\n";
    } else {
      text += gap.why == "queue" ? "the master's queue was full" : "the master could not write";
      text += ", " + counted(gap.events, "event") + " lost\n";
    }
  }
  if (sums.gaps.size() > kShownMax) text += "  --json lists the others.\n";
  if (sums.total.ends_unknown == 0) return text;
  return text + "The end time of " + counted(sums.total.ends_unknown, "task") +
         " is unknown. Each is counted up to the time it was last seen.\n";
}

std::string usage_executors_text(const UsageSum& total) {
  if (total.with_executor == 0) return "";
  return "\nThe sums do not include the executor resources of " +
         counted(total.with_executor, "task") + ".\n";
}

// Returns the names and values of the figures for JSON and CSV. An empty value means that the
// figure is unknown.
std::vector<std::pair<std::string, std::string>> usage_figures(const UsageSum& sum,
                                                               const UsageSums& all) {
  std::vector<std::pair<std::string, std::string>> figures = {
      {"tasks", std::to_string(sum.tasks)},
      {"started", std::to_string(sum.started)},
      {"waits_known", std::to_string(sum.waits)},
      {"wait_mean_seconds", sum.waits == 0 ? "" : usage_seconds(mean_recorded_wait(sum))},
      {"ends_unknown", std::to_string(sum.ends_unknown)},
      {"with_executor", std::to_string(sum.with_executor)}};
  for (const std::string& name : summed_resources(all)) {
    figures.emplace_back(hours_key(name), held_hours(sum, name));
  }
  return figures;
}

}  // namespace

std::string usage_sums_text(const UsageSums& sums, const std::vector<std::string>& by) {
  std::vector<std::string> resources = summed_resources(sums);
  std::erase_if(resources,
                [&](const std::string& name) { return !sums.total.held.contains(name); });
  std::vector<std::vector<std::string>> rows = {by};
  rows[0].emplace_back("tasks");
  for (const std::string& name : resources) {
    rows[0].push_back(name == "cpus"   ? "CPU hours"
                      : name == "gpus" ? "GPU hours"
                                       : name + (is_summed_in_gb(name) ? " GB hours" : " hours"));
  }
  rows[0].insert(rows[0].end(), {"known waits", "mean wait"});
  const auto add = [&](std::vector<std::string> row, const UsageSum& sum) {
    std::replace(row.begin(), row.end(), std::string(), std::string("-"));
    row.resize(by.size());
    row.push_back(with_separators(sum.tasks));
    for (const std::string& name : resources) row.push_back(held_hours(sum, name, 3));
    row.push_back(with_separators(sum.waits));
    row.push_back(sum.waits == 0 ? "-" : to_text(mean_recorded_wait(sum)));
    rows.push_back(std::move(row));
  };
  for (const auto& [key, sum] : sums.groups) add(key, sum);
  add({"total"}, sums.total);
  return "From " + utc_text(sums.from.ns) + " to " + utc_text(sums.to.ns) + ", " +
         to_text(sums.to - sums.from) + "\n\n" + shown_table(std::move(rows), by.size()) +
         usage_gaps_text(sums) + usage_executors_text(sums.total);
}

std::string usage_sums_json(const UsageSums& sums, const std::vector<std::string>& by) {
  std::string text;
  JsonWriter json(text);
  const auto add = [&](const std::vector<std::string>& key, const UsageSum& sum) {
    json.open_object(JsonWriter::Shape::Flat);
    for (std::size_t i = 0; i < key.size(); ++i) json.key(by[i]).text(key[i]);
    for (const auto& [name, value] : usage_figures(sum, sums)) {
      json.key(name).raw(value.empty() ? "null" : value);
    }
    json.close();
  };
  json.open_object();
  json.key("from").text(utc_text(sums.from.ns));
  json.key("to").text(utc_text(sums.to.ns));
  json.key("complete").boolean(sums.complete());
  json.key("ends_unknown").number(sums.total.ends_unknown);
  json.key("gaps").open_array();
  for (const UsageGap& gap : sums.gaps) {
    json.open_object(JsonWriter::Shape::Flat);
    json.key("from").text(utc_text(gap.from.ns));
    json.key("seconds").raw(usage_seconds(gap.to - gap.from));
    json.key("why").text(gap.why);
    json.key("events_lost").raw(gap.why == "unrecorded" ? "null" : std::to_string(gap.events));
    json.close();
  }
  json.close();
  json.key("groups").open_array();
  for (const auto& [key, sum] : sums.groups) add(key, sum);
  json.close();
  json.key("total");
  add({}, sums.total);
  json.close();
  return shown_json(text + "\n");
}

std::string usage_sums_csv(const UsageSums& sums, const std::vector<std::string>& by) {
  std::string text = join_texts(by, ",") + ",from,to,gap_seconds";
  for (const auto& [name, value] : usage_figures({}, sums)) {
    text += "," + csv_field(without_controls(name));
  }
  const std::string window = utc_text(sums.from.ns) + "," + utc_text(sums.to.ns) + "," +
                             usage_seconds(length_of_gaps(sums));
  const auto add = [&](const std::vector<std::string>& key, const UsageSum& sum) {
    text += '\n';
    for (const std::string& part : key) text += csv_field(without_controls(part)) + ",";
    text += window;
    for (const auto& [name, value] : usage_figures(sum, sums)) text += "," + value;
  };
  for (const auto& [key, sum] : sums.groups) add(key, sum);
  // If there are no groups, write one empty row, so that the gaps are still reported.
  if (sums.groups.empty()) add(std::vector<std::string>(by.size()), {});
  return text + "\n";
}

}  // namespace meseta::cli
