#include "cli/usage/usage_command.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/usage/usage_output.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "text/file.hpp"
#include "text/flag_value.hpp"
#include "text/screen.hpp"
#include "text/utc_time.hpp"

namespace meseta::cli {

namespace {

constexpr const char* kUsageGroups = "role,principal";

Result<std::optional<Time>> usage_time(const Flags& flags, const std::string& name) {
  const auto text = flags.get(name);
  if (!text) return std::nullopt;
  for (const char* const rest : {"", "Z", "T00:00:00Z"}) {
    if (const auto ns = parse_utc(*text + rest)) return Time{*ns};
  }
  const auto ago = parse_duration(*text);
  if (ago && *ago >= 0 && *ago < utc_now()) return Time{utc_now() - *ago};
  return invalid_value("--" + name, *text, "a time such as 2030-01-31, 2030-01-31T22:00:00Z or 7d");
}

Result<UsageRecord> usage_record_of(const Flags& flags) {
  std::vector<std::string> given = flags.command();
  given.insert(given.begin(), flags.argument());
  const auto paths = with_usage_files(std::move(given));
  TRY(paths);
  std::vector<UsageFile> files;
  for (const std::string& path : *paths) {
    const auto bytes = DiskFiles().read(path == "-" ? "/dev/stdin" : path);
    TRY(bytes);
    TRY(read_usage_files(*bytes, path, files));
  }
  return merge_usage_files(std::move(files));
}

Result<std::string> usage_answer(const Flags& flags) {
  if (flags.has("json") && flags.has("csv")) {
    return refuse("--json and --csv cannot be combined; expected one of them");
  }
  std::map<std::string, std::string UsageTask::*> fields = {
      {"role", &UsageTask::role},
      {"principal", &UsageTask::principal},
      {"framework", &UsageTask::framework_name}};
  const std::string by = flags.get("by").value_or(kUsageGroups);
  std::vector<std::string> names;
  std::istringstream list(by);
  for (std::string name; std::getline(list, name, ',');) names.push_back(name);
  UsageSums::Options options;
  for (const std::string& name : names) {
    if (const auto field = fields.extract(name)) options.by.push_back(field.mapped());
  }
  if (names.empty() || options.by.size() < names.size()) {
    return invalid_value("--by", by, "one or more of role, principal and framework");
  }
  const auto from = usage_time(flags, "from");
  TRY(from);
  const auto to = usage_time(flags, "to");
  TRY(to);
  const auto record = usage_record_of(flags);
  TRY(record);
  options.from = from->value_or(record->from);
  options.to = to->value_or(record->to);
  if (options.to < options.from) {
    return refuse("the period from " + utc_text(options.from.ns) + " to " +
                  utc_text(options.to.ns) + " is empty; the record is from " +
                  utc_text(record->from.ns) + " to " + utc_text(record->to.ns));
  }
  const UsageSums sums = sum_usage(*record, options);
  if (flags.has("json")) return usage_sums_json(sums, names);
  return flags.has("csv") ? usage_sums_csv(sums, names) : usage_sums_text(sums, names);
}

int print_usage_sums(const Flags& flags) {
  const auto answer = usage_answer(flags);
  return answer ? print_out(*answer, Met) : bad_input(without_controls(answer.error().message));
}

}  // namespace

Command usage_command() {
  static const CommandLine kLine{
      .command = "usage",
      .argument = "FILE...",
      .summary = "Sum the resources that tasks have held, by role and principal.",
      .about =
          "Pass the --usage-dir folder of every master, or files from these folders. `-` is "
          "standard input. The output says whether the record has gaps, and --json lists them.",
      .flags = {{.name = "from",
                 .value = "TIME",
                 .help = "Start of the period, such as 2030-01-31 (in UTC), "
                         "2030-01-31T22:00:00+01:00, or 7d for seven days ago.",
                 .standard = "the beginning of the record"},
                {.name = "to",
                 .value = "TIME",
                 .help = "End of the period.",
                 .standard = "the end of the record"},
                {.name = "by",
                 .value = "NAME,...",
                 .help = "Group the tasks by role, principal or framework name (`framework`).",
                 .standard = kUsageGroups},
                {.name = "json", .help = "Print the sums as one JSON object."},
                {.name = "csv", .help = "Print the sums as CSV."}}};
  return {Purpose::Inspect, &kLine, print_usage_sums};
}

}  // namespace meseta::cli
