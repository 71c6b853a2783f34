// This file has the part of SlurmCluster that reads the text tables of `sinfo` and `squeue`.
// Columns are identified by their headings, so their order does not matter.
#include <algorithm>
#include <utility>

#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"
#include "planning/import/slurm_cluster.hpp"

namespace meseta::planning {

namespace {

constexpr const char* kSinfoCommand = "sinfo -N -o '%N|%P|%T|%c|%m|%G|%f'";
constexpr const char* kSqueueCommand = "squeue -r -o '%i|%a|%P|%T|%D|%C|%m|%b|%L|%N'";

class SlurmTable {
 public:
  using Headings = std::initializer_list<std::string_view>;

  SlurmTable(std::string_view text, ClusterSnapshot& snapshot)
      : rows_(text, ""), snapshot_(snapshot) {}

  // Finds the row with the column headings, and returns false if there is none. A few other rows,
  // such as a date or the cluster's name, may come first.
  bool find_headings() {
    constexpr int kTriedMax = 5;
    for (int tried = 0; tried < kTriedMax && next_line(); ++tried) {
      pipe_separated_ = rows_.row().find('|') != std::string_view::npos;
      headings_ = split();
      if (has({"JOBID"}) || (has({"NODELIST", "HOSTNAMES"}) && headings_.size() > 1)) return true;
    }
    return false;
  }

  bool next() {
    do {
      if (snapshot_.error || !next_line()) return false;
      fields_ = split();
    } while (fields_ == headings_ || skip_total_row());
    // If spaces separate the columns, an empty last column is invisible, and a reason with several
    // words looks like several columns.
    if (!pipe_separated_ && fields_.size() + 1 == headings_.size()) fields_.emplace_back();
    if (!pipe_separated_ && headings_.back().find("REASON") != std::string_view::npos) {
      fields_.resize(std::min(fields_.size(), headings_.size()));
    }
    // A job's features can contain `|` too, so join the extra fields back into that column.
    if (pipe_separated_ && fields_.size() > headings_.size() && has({"JOBID"}) &&
        has({"FEATURES"})) {
      const auto first = fields_.begin() + static_cast<std::ptrdiff_t>(column({"FEATURES"}));
      const auto last = first + (std::ssize(fields_) - std::ssize(headings_));
      if (!first->empty() && !last->empty()) {
        *first = {first->begin(), last->end()};
        fields_.erase(first + 1, last + 1);
      }
    }
    if (fields_.size() == headings_.size()) return true;
    fail("the row has " + std::to_string(fields_.size()) + " fields; expected " +
         std::to_string(headings_.size()) + ", one for each heading");
    return false;
  }

  [[nodiscard]] bool has(Headings any) const { return column(any) < headings_.size(); }
  void require(Headings any, const char* command) {
    if (has(any)) return;
    fail("there is no column " + std::string(*any.begin()) + "; expected the output of `" +
         command + "`");
  }
  // Returns the current row's value in the first of these columns that exists, or an empty string
  // if none exists.
  [[nodiscard]] std::string text(Headings any) const {
    return has(any) ? std::string(fields_[column(any)]) : "";
  }
  template <class T>
  T value(Headings any, std::optional<T> (*read)(std::string_view), const std::string& expected) {
    if (!has(any)) return {};
    std::optional<T> found = read(text(any));
    if (found) return *std::move(found);
    fail(std::string(headings_[column(any)]) + " is " + quote_input(text(any)) + "; expected " +
         (text(any).ends_with('+') ? "one row for each node, as `sinfo -N` writes it" : expected));
    return {};
  }

 private:
  void fail(const std::string& message) {
    snapshot_.fail("line " + std::to_string(rows_.number()) + ": " + message);
  }

  bool skip_total_row() {
    if (fields_.empty() || !is_total_word(fields_.front())) return false;
    snapshot_.add_remark("left out rows of totals", std::string(fields_.front()));
    return true;
  }

  bool next_line() {
    while (rows_.next().value_or(false)) {
      if (rows_.row().find_first_not_of(" \t|-+=`") != std::string_view::npos) return true;
    }
    return false;
  }

  [[nodiscard]] std::vector<std::string_view> split() const {
    std::vector<std::string_view> fields;
    const std::string_view row = rows_.row();
    for (std::size_t at = 0; at <= row.size();) {
      const std::size_t end =
          std::min(row.find_first_of(pipe_separated_ ? "|" : " \t", at), row.size());
      if (pipe_separated_ || end > at) fields.push_back(trimmed(row.substr(at, end - at)));
      at = end + 1;
    }
    return fields;
  }

  [[nodiscard]] std::size_t column(Headings any) const {
    for (const std::string_view wanted : any) {
      for (std::size_t at = 0; at < headings_.size(); ++at) {
        if (same_word(headings_[at], wanted)) return at;
      }
    }
    return headings_.size();
  }

  meseta::Rows rows_;
  ClusterSnapshot& snapshot_;
  bool pipe_separated_ = false;  // True if `|` separates the columns, and false if whitespace does.
  std::vector<std::string_view> headings_;
  std::vector<std::string_view> fields_;
};

std::optional<std::int64_t> allocated_cpus(std::string_view states) {
  return slurm_count(states.substr(0, states.find('/')));
}

SlurmNodes nodes_of_row(SlurmTable& table) {
  std::string partition = table.text({"PARTITION"});
  if (partition.ends_with('*')) partition.pop_back();  // A `*` marks the default partition.
  SlurmNodes nodes{
      .names = table.value({"NODELIST", "HOSTNAMES"}, slurm_hosts, "hosts such as n[01-04,07]"),
      .state = table.text({"STATE"}),
      .cpus = table.value({"CPUS"}, slurm_count, "an integer"),
      .mem_milli = table.value({"MEMORY"}, slurm_memory, "a size such as 64000"),
      .gres = table.text({"GRES"}),
      .partitions = slurm_items(partition),
      .features = slurm_items(table.text({"AVAIL_FEATURES", "AVAIL_FE", "FEATURES"}))};
  nodes.threads = table.value({"THREADS"}, slurm_count, "an integer");
  if (nodes.names.size() != 1) return nodes;
  if (table.has({"CPUS(A/I/O/T)"}))
    nodes.used_cpus = table.value({"CPUS(A/I/O/T)"}, allocated_cpus, "a value such as 2/6/0/8");
  if (table.has({"ALLOCMEM"}))
    nodes.used_mem_milli = table.value({"ALLOCMEM"}, slurm_memory, "a size such as 64000");
  nodes.used_gres = table.text({"GRES_USED"});
  return nodes;
}

// Computes a job's total resources from a table without the column TRES_ALLOC, which only `squeue
// -O` can print.
SlurmResources sum_of_row(SlurmTable& table, ClusterSnapshot& snapshot) {
  SlurmResources sum;
  sum.nodes =
      std::clamp<std::int64_t>(table.value({"NODES"}, slurm_count, "an integer"), 1, kSlurmListMax);
  const std::int64_t mem = table.value({"MIN_MEMORY"}, slurm_memory, "a size such as 4G");
  sum.amounts = {.cpus = table.value({"CPUS"}, slurm_count, "an integer") * 1000,
                 .mem = std::min(mem * sum.nodes, kSnapshotMilliMax)};
  snapshot.add_loss(
      "`squeue -o` does not show --mem-per-cpu and --gpus, so jobs that use them appear too small; "
      "`squeue --json` does",
      "", {Errs::Optimistic, static_cast<std::uint64_t>(sum.nodes)});
  return sum;
}

SlurmJob job_of_row(SlurmTable& table, ClusterSnapshot& snapshot) {
  SlurmJob job{.id = table.text({"JOBID"}),
               .account = table.text({"ACCOUNT"}),
               .partitions = table.text({"PARTITION"}),
               .state = table.text({"STATE", "ST"}),
               .hosts = table.text({"NODELIST", "NODELIST(REASON)"}),
               .seconds_left = slurm_seconds(table.text({"TIME_LEFT"})),
               .user = table.text({"USER"}),
               .features = table.text({"FEATURES"}),
               .reservation = table.text({"RESERVATION"}),
               .sharing = table.text({"OVER_SUBSCRIBE"}),
               .required_hosts = table.text({"REQ_NODES"}),
               .excluded_hosts = table.text({"EXC_NODES"}),
               .requeues = table.text({"REQUEUE"}) != "0"};
  if (const std::size_t open = job.id.find("_["); open != std::string::npos) {
    // Slurm truncates a long list, which also removes the closing bracket.
    job.array = job.id.ends_with(']') ? job.id.substr(open + 2, job.id.size() - open - 3)
                                      : job.id.substr(open + 1);
    job.id.erase(open);
  }
  job.sum = table.has({"TRES_ALLOC"})
                ? table.value({"TRES_ALLOC"}, slurm_resources, "a value such as cpu=8,mem=16G")
                : sum_of_row(table, snapshot);
  const std::string expected = "a value such as gres/gpu:2";
  const SlurmResources of_job = table.value({"TRES_PER_JOB"}, slurm_resources, expected);
  const SlurmResources of_node = table.value({"TRES_PER_NODE", "GRES"}, slurm_resources, expected);
  job.sum.complete_gpus(of_job, 1);
  job.sum.complete_gpus(of_node, job.sum.nodes);
  if (job.sum.other.empty()) job.sum.other = join_texts(slurm_items(table.text({"LICENSES"})), ",");
  job.names_model = !of_job.gpu_models.empty() || !of_node.gpu_models.empty();
  return job;
}

}  // namespace

bool SlurmCluster::read_text(std::string_view text) {
  if (conf_.read(text)) return true;
  SlurmTable table(text, into_);
  if (!table.find_headings()) return read_records(text);
  if (!table.has({"JOBID"})) {
    table.require({"CPUS"}, kSinfoCommand);
    table.require({"MEMORY"}, kSinfoCommand);
    while (table.next()) {
      const SlurmNodes nodes = nodes_of_row(table);
      add(nodes);
      for (const std::string& name : nodes.partitions) {
        if (table.has({"AVAIL"})) partitions_[name].up = same_word(table.text({"AVAIL"}), "up");
        if (same_word(table.text({"OVERSUBSCRIBE"}), "exclusive"))
          partitions_[name].exclusive = true;
      }
    }
    return true;
  }
  into_.has_task_list = true;
  table.require({"STATE", "ST"}, kSqueueCommand);
  table.require({"NODELIST", "NODELIST(REASON)"}, kSqueueCommand);
  for (const std::string_view heading : {"CPUS", "NODES", "MIN_MEMORY"}) {
    table.require({heading, "TRES_ALLOC"}, kSqueueCommand);
  }
  const std::uint64_t before = tasks_;
  while (table.next()) add(job_of_row(table, into_));
  std::vector<std::string> missing;
  for (const char* const heading :
       {"FEATURES", "RESERVATION", "OVER_SUBSCRIBE", "REQ_NODES", "EXC_NODES"}) {
    if (!table.has({heading})) missing.emplace_back(heading);
  }
  if (!missing.empty() && tasks_ > before) {
    into_.add_loss("the table of jobs lacks " + join_texts(missing, ", "), "",
                   {Errs::Optimistic, tasks_ - before});
  }
  return true;
}

}  // namespace meseta::planning
