#include "model/traces/sacct.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "engine/base/try.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

bool sacct_is_json(std::string_view bytes) {
  const std::size_t first = bytes.find_first_not_of(" \t\r\n[\xEF\xBB\xBF");
  return first < bytes.size() && bytes[first] == '{';
}

// Returns the time at which the job began to wait for resources. The time that it spent on hold, or
// waiting for a dependency or for its begin time, does not count as waiting.
std::int64_t queued_at(const SacctRow& row) {
  return std::min(std::max(row.submit, row.eligible.value_or(0)), row.start.value_or(INT64_MAX));
}

// Returns the latest time at which the row shows activity. The eligible time is ignored, because it
// can be in the future.
std::int64_t last_seen(const SacctRow& row) {
  const std::int64_t start = row.start.value_or(0);
  return std::max({row.submit, start, row.end.value_or(start + row.elapsed.value_or(0))});
}

bool has_equal_nodes(const SacctRow& row) {
  return row.nodes > 0 && row.cpus % row.nodes == 0 && row.gpus % row.nodes == 0;
}

std::int64_t sacct_tasks(const SacctRow& row) {
  return has_equal_nodes(row) ? row.nodes : row.gpus > 0 ? row.gpus : row.cpus;
}

bool fits_into_trace(const SacctRow& row) {
  const std::int64_t tasks = sacct_tasks(row);
  return row.cpus > 0 && tasks <= 1'000'000 && row.cpus / tasks < 100'000 &&
         row.gpus / tasks <= 1024 && row.mem_mib / tasks <= 1'000'000'000;
}

}  // namespace

bool is_sacct(std::string_view bytes) {
  const std::string_view head = bytes.substr(0, 1U << 16U);
  if (!sacct_is_json(head)) return is_sacct_table(head);
  // Only the JSON of sacct has this key. It comes before the steps of a job, so it is near the
  // start of the file.
  return head.find("\"allocation_nodes\"") != std::string_view::npos;
}

void SacctLog::note(const std::string& what, const std::string& example, bool less_load,
                    std::uint64_t jobs) {
  differences_.try_emplace(what, Difference{0, example, less_load}).first->second.jobs += jobs;
}

Result<void> SacctLog::add(std::string_view bytes, std::string_view file) {
  auto read = sacct_is_json(bytes) ? read_sacct_json(bytes, file) : read_sacct_table(bytes, file);
  TRY(read);
  if (read->unreadable > read->rows.size()) return refuse(read->first_error);
  if (read->rows.empty()) {
    return refuse(std::string(file) +
                  ":1: there are no jobs; expected the output of `sacct --allusers` with an "
                  "earlier --starttime");
  }
  if (read->unreadable > 0) {
    note("left out rows that cannot be read", read->first_error, true, read->unreadable);
  }
  if (read->lacks_seconds)
    note("times without seconds make waits inexact", read->rows[0].id, false, read->rows.size());
  if (!read->has_constraints) {
    note("without the Constraints column, jobs are assumed to need no node features",
         read->rows[0].id, true, read->rows.size());
  }
  std::move(read->rows.begin(), read->rows.end(), std::back_inserter(rows_));
  std::string_view cluster;
  for (const SacctRow& row : rows_) {
    if (cluster.empty()) cluster = row.cluster;
    if (row.cluster.empty() || row.cluster == cluster) continue;
    return refuse(std::string(file) + ":1: there are jobs from the clusters " +
                  quote_input(cluster) + " and " + quote_input(row.cluster) +
                  "; expected the output of `sacct --clusters` for a single cluster");
  }
  return {};
}

// Removes duplicate rows of the same attempt of a job, and keeps the most recent row. The attempts
// of a requeued job are all kept, because each has its own submission time.
void SacctLog::drop_repeated_rows() {
  const auto key = [](const SacctRow& of) {
    return std::tuple(of.submit, of.id.size(), std::string_view(of.id), !of.end, -last_seen(of));
  };
  std::sort(rows_.begin(), rows_.end(), [&](auto& a, auto& b) { return key(a) < key(b); });
  const auto same = [](const SacctRow& a, const SacctRow& b) {
    return a.id == b.id && a.submit == b.submit && (a.start == b.start || !b.start);
  };
  rows_.erase(std::unique(rows_.begin(), rows_.end(), same), rows_.end());
}

TraceJob SacctLog::job_of(const SacctRow& row, std::int64_t first, std::int64_t last) {
  const std::int64_t tasks = sacct_tasks(row);
  TraceJob job{.name = job_name_of(row.id),
               .submit = seconds(queued_at(row) - first),
               .tasks = static_cast<std::uint32_t>(tasks),
               .cpus_milli = row.cpus * 1000 / tasks,
               .mem_mib = row.mem_mib / tasks,
               .cards = static_cast<std::uint32_t>(row.gpus / tasks),
               .card_milli = row.gpus > 0 ? 1000U : 0U,
               .duration = Duration{},
               .outcome = row.failed ? TraceOutcome::Failed : TraceOutcome::Finished};
  if (row.gpus > 0 && !row.gpu_model.empty()) job.models = {job_name_of(row.gpu_model)};
  const auto label = [](std::string_view name) { return Text(job_name_of(name)); };
  job.accounting = {.account = label(row.account),
                    .user = label(row.user),
                    .qos = label(row.qos),
                    .partition = label(row.partition.substr(0, row.partition.find(','))),
                    .reservation = label(row.reservation),
                    .nodes = static_cast<std::uint32_t>(row.nodes),
                    .billing = row.billing};
  if (row.limit > 0) job.estimate = seconds(row.limit.value_or(0));
  const std::int64_t start = row.start.value_or(row.submit);
  job.recorded_wait = seconds(start - queued_at(row));
  job.duration = seconds(row.elapsed.value_or(std::max(row.end.value_or(last), start) - start));
  if (!row.end) note("jobs that are still running end when the log ends", row.id, true);
  if (!row.eligible)
    note("without the Eligible column, holds and dependencies count as waiting time", row.id,
         false);
  if (!row.has_tres)
    note("without the AllocTRES column, memory and GPUs may be missing", row.id, true);
  if (row.has_other_resources)
    note("left out licenses and generic resources other than GPUs", row.id, true);
  if (tasks > 1 && !has_equal_nodes(row)) {
    note("jobs with unequal or unknown nodes can use any number of nodes", row.id, true);
  }
  if (row.id.find('+') != std::string::npos) {
    note("the parts of heterogeneous jobs start separately", row.id, true);
  }
  return job;
}

Result<std::vector<SacctJob>> SacctLog::finish() {
  drop_repeated_rows();
  std::int64_t last = 0;
  for (const SacctRow& row : rows_) last = std::max(last, last_seen(row));
  std::erase_if(rows_, [&](const SacctRow& row) {
    if (row.start && fits_into_trace(row)) return false;
    note(row.start ? "left out jobs whose size is unknown or too large"
                   : "left out jobs that never ran",
         row.id, true, row.copies);
    return true;
  });
  if (rows_.empty()) return refuse("no job has run with CPUs; expected at least one");
  std::stable_sort(rows_.begin(), rows_.end(),
                   [](auto& a, auto& b) { return queued_at(a) < queued_at(b); });
  const std::int64_t first = queued_at(rows_.front());
  if (std::max(last, queued_at(rows_.back())) - first > kTraceSecondsMax) {
    return refuse("the jobs cover more than ten years; expected a shorter period");
  }
  period_ = {first, last};
  std::vector<SacctJob> jobs;
  std::map<std::string_view, std::uint32_t> seen;
  for (const SacctRow& row : rows_) {
    jobs.push_back({job_of(row, first, last), &row});
    if (const auto nth = ++seen[row.id]; nth > 1) jobs.back().job.name += "-" + std::to_string(nth);
  }
  return jobs;
}

Result<Recording> read_sacct(std::string_view bytes, std::string_view file) {
  SacctLog log;
  TRY(log.add(bytes, file));
  auto jobs = log.finish();
  if (!jobs) return refuse(std::string(file) + ":1: " + jobs.error().message);
  Recording recording = Recording::with_labels({"partition", "account", "user", "qos"});
  for (auto& [job, row] : *jobs) {
    const std::string partition = row->partition.substr(0, row->partition.find(','));
    recording.add(std::move(job), {partition, row->account, row->user, row->qos});
  }
  for (const auto& [what, difference] : log.differences()) {
    const std::string& example = difference.example;
    recording.warnings.push_back(std::string(file) + ": " + what + ": " +
                                 std::to_string(difference.jobs) + ", such as " +
                                 (example.starts_with(file) ? example : quote_input(example)));
  }
  return recording;
}

}  // namespace meseta
