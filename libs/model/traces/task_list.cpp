#include "model/traces/task_list.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/traces/csv_fields.hpp"
#include "model/traces/job_links.hpp"
#include "model/traces/odd_rows.hpp"
#include "model/traces/recording.hpp"

namespace meseta {

namespace {

class TaskRow {
 public:
  enum Column : std::size_t {
    TaskName,
    Cpus,
    Mem,
    Disk,
    Cards,
    CardMilli,
    Models,
    Framework,
    Agent,
    Tasks,
    Submitted,
    Runs,
    Estimate,
    RuleSet,
    Further,
    Waited,
    Withdrawn,
    HasFailed,
    After,
    Think,
    Account,
    UserName,
    QosName,
    PartitionName,
    Reservation,
    Nodes,
    Billing,
    TaskPriority
  };
  static constexpr std::size_t kRequired = Disk;
  static constexpr std::array<std::string_view, 28> kColumns = {
      "name",      "cpus",  "mem",       "disk",        "cards",    "card_milli", "models",
      "framework", "agent", "tasks",     "submit",      "duration", "estimate",   "rules",
      "resources", "wait",  "deadline",  "failed",      "after",    "think",      "account",
      "user",      "qos",   "partition", "reservation", "nodes",    "billing",    "priority"};

  explicit TaskRow(const Csv& csv) : csv_(csv), fields_(csv) {}

  TraceJob job() {
    TraceJob job{.name = job_name_of(fields_.name(TaskName))};
    job.cpus_milli = billionths(Cpus, 100'000).value_or(0) / 1'000'000;
    job.mem_mib = mebibytes(Mem);
    job.disk_mib = mebibytes(Disk);
    job.cards = count(Cards, 0, 1024, 0);
    if (job.cards > 0) job.card_milli = count(CardMilli, 1, 1000, 1000);
    if (job.cards > 0) job.models = models();
    job.tasks = count(Tasks, 1, 1'000'000, 1);
    job.agent = text(Agent);
    job.submit = time(Submitted).value_or(Duration{});
    job.duration = time(Runs);
    job.estimate = time(Estimate);
    job.rules = text(RuleSet);
    job.resources = extra_resources();
    job.recorded_wait = time(Waited);
    job.deadline = time(Withdrawn);
    if (job.deadline && *job.deadline < job.submit) {
      fields_.refuse(Withdrawn, "is before submit; expected seconds from the start of the run");
    }
    if (count(HasFailed, 0, 1, 0) == 1) job.outcome = TraceOutcome::Failed;
    job.accounting = {label(Account),       label(UserName),    label(QosName),
                      label(PartitionName), label(Reservation), whole(Nodes).value_or(0),
                      whole(Billing)};
    job.think = time(Think).value_or(Duration{});
    if (job.think > Duration{} && csv_.field(After).empty())
      fields_.refuse(Think, "is given without 'after'; expected both columns");
    return job;
  }

  void add_links(std::uint32_t job, std::vector<NamedLink>& links) {
    std::string_view rest = csv_.field(After);
    if (!csv_.blank(After) && !csv_.field(Agent).empty()) {
      fields_.refuse(After, "is given together with 'agent'; expected only one of the two");
    }
    while (!rest.empty()) {
      const std::size_t bar = std::min(rest.find('|'), rest.size());
      const std::string_view name = trimmed(rest.substr(0, bar));
      if (!name.empty()) links.push_back({job, job_name_of(name)});
      rest.remove_prefix(std::min(bar + 1, rest.size()));
    }
  }

  // Records the fields that contain a word such as `NaN`, for a warning. Such a word means that the
  // value is unknown, so the default that replaces it may be wrong.
  void note_unknown(std::array<OddRows, kColumns.size()>& by_column) const {
    for (const Column column : {Cpus, Mem, Disk, Cards, Tasks, Submitted, Runs}) {
      if (csv_.field(column).empty() || !csv_.blank(column)) continue;
      by_column[column].add(csv_.row_number(), csv_.field(column));
    }
  }

  std::optional<Priority> priority() {
    if (csv_.blank(TaskPriority)) return std::nullopt;
    return static_cast<Priority>(fields_.integer(TaskPriority, kPriorityMin, kPriorityMax));
  }

  std::string text(Column column) { return csv_.field(column).empty() ? "" : fields_.name(column); }
  [[nodiscard]] const std::optional<Refusal>& error() const { return fields_.error(); }

 private:
  std::optional<std::int64_t> billionths(Column column, std::int64_t max) {
    if (csv_.blank(column)) return std::nullopt;
    const TraceNumber number = fields_.decimal(column, 0, max);
    return number.whole * 1'000'000'000 + number.billionths;
  }

  // Returns the text of an accounting column, such as `user`. Every value is accepted, because a
  // task list may use a column of this name for another purpose.
  [[nodiscard]] Text label(Column column) const {
    return csv_.field(column).empty() ? Text() : Text(job_name_of(csv_.field(column)));
  }
  [[nodiscard]] std::optional<std::uint32_t> whole(Column column) const {
    if (csv_.field(column).empty()) return std::nullopt;
    const auto number = csv_.integer(column, 0, UINT32_MAX);
    return number ? std::optional(static_cast<std::uint32_t>(*number)) : std::nullopt;
  }

  std::string extra_resources() {
    const std::string_view given = csv_.field(Further);
    if (given.empty()) return {};
    constexpr Quantity kMost = Quantity::whole(1'000'000'000);
    const Result<Resources> all = parse_resources(given);
    const auto is_small = [&](const Resource& one) { return all->total(one.name) <= kMost; };
    if (!all || !all->non_scalars().empty() || all->ordinary() != all->scalars() ||
        all->gpus() != Quantity{} || all->filter(is_small) != *all) {
      fields_.refuse(
          Further,
          "is " + quote_input(given) +
              "; expected amounts up to 1000000000, with no roles and no gpus, as in 'fpga:1'");
    }
    return std::string(given);
  }

  // Returns the amount in `column` in MiB, rounded up. Returns 0 if the field is blank.
  std::int64_t mebibytes(Column column) {
    return (billionths(column, 1'000'000'000).value_or(0) + 999'999'999) / 1'000'000'000;
  }

  std::optional<Duration> time(Column column) {
    const auto ns = billionths(column, kTraceSecondsMax);
    return ns ? std::optional(Duration{*ns}) : std::nullopt;
  }

  std::uint32_t count(Column column, std::int64_t min, std::int64_t max,
                      std::uint32_t default_value) {
    if (csv_.blank(column)) return default_value;
    return static_cast<std::uint32_t>(fields_.integer(column, min, max));
  }

  std::vector<std::string> models() {
    std::vector<std::string> models;
    const std::string all = text(Models);
    for (std::size_t at = 0; at < all.size();) {
      const std::size_t bar = std::min(all.find('|', at), all.size());
      if (bar > at) models.push_back(all.substr(at, bar - at));
      at = bar + 1;
    }
    std::sort(models.begin(), models.end());
    models.erase(std::unique(models.begin(), models.end()), models.end());
    return models;
  }

  const Csv& csv_;
  CsvFields fields_;
};

TaskList ordered_by_submission(TaskList list) {
  const auto earlier = [](const TraceJob& a, const TraceJob& b) { return a.submit < b.submit; };
  if (std::is_sorted(list.jobs.begin(), list.jobs.end(), earlier)) return list;
  std::vector<std::size_t> order(list.jobs.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return earlier(list.jobs[a], list.jobs[b]);
  });
  std::vector<std::uint32_t> place(order.size());
  for (std::uint32_t i = 0; i < order.size(); ++i) place[order[i]] = i;
  TaskList ordered{.warnings = std::move(list.warnings)};
  ordered.jobs.reserve(order.size());
  for (const std::size_t row : order) {
    for (std::uint32_t& other : list.jobs[row].after) other = place[other];
    ordered.jobs.push_back(std::move(list.jobs[row]));
    ordered.frameworks.push_back(std::move(list.frameworks[row]));
  }
  return ordered;
}

Result<TaskList> read_task_rows(std::string_view bytes, std::string_view file, bool priorities) {
  const auto columns =
      std::span(TaskRow::kColumns).first(TaskRow::kColumns.size() - (priorities ? 0 : 1));
  auto csv = Csv::open(bytes, file, columns, TaskRow::kRequired);
  TRY(csv);
  TaskList list;
  // Limit the reserved space, because a file can have many lines that are not rows.
  constexpr std::size_t kReservedMax = 2'000'000;
  list.jobs.reserve(
      std::min<std::size_t>(std::count(bytes.begin(), bytes.end(), '\n'), kReservedMax));
  std::vector<NamedLink> links;
  std::array<OddRows, TaskRow::kColumns.size()> unknown;
  for (;;) {
    const auto more = csv->next();
    TRY(more);
    if (!*more) break;
    TaskRow row(*csv);
    row.add_links(static_cast<std::uint32_t>(list.jobs.size()), links);
    row.note_unknown(unknown);
    list.jobs.push_back(row.job());
    if (priorities) list.jobs.back().priority = row.priority();
    list.frameworks.push_back(row.text(TaskRow::Framework));
    if (row.error()) return std::unexpected(*row.error());
  }
  if (list.jobs.empty()) {
    return csv->refuse_row("there are no rows after the header; expected at least one");
  }
  list.warnings = csv->warnings();
  for (std::size_t column = 0; column < columns.size(); ++column) {
    const char* const effect = column == TaskRow::Runs    ? "; the task never ends"
                               : column == TaskRow::Tasks ? "; it counts as 1"
                                                          : "; it counts as 0";
    unknown[column].report(
        file, std::string(columns[column]) + " is " + quote_input(unknown[column].example) + effect,
        list.warnings);
  }
  TRY(link_by_names(list.jobs, links, file, list.warnings));
  return ordered_by_submission(std::move(list));
}

}  // namespace

Result<TaskList> read_task_list(std::string_view bytes, std::string_view file) {
  return read_task_rows(bytes, file, false);
}

Result<TaskList> read_task_list_with_priorities(std::string_view bytes, std::string_view file) {
  return read_task_rows(bytes, file, true);
}

}  // namespace meseta
