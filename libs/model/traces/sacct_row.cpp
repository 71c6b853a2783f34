#include "model/traces/sacct_row.hpp"

#include <algorithm>
#include <initializer_list>

#include "model/traces/slurm_words.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kSacctCountMax = 100'000'000;

bool is_sacct_word(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::any_of(words.begin(), words.end(), [&](auto word) { return same_word(text, word); });
}

// Parses the fields of one row into a SacctRow. If several fields are invalid, it reports the first
// error.
class SacctValues {
 public:
  using enum SacctFields::Column;
  using Column = SacctFields::Column;
  using Number = std::optional<std::int64_t>;

  explicit SacctValues(const SacctFields& fields) : fields_(fields) {}

  Result<SacctRow> read() {
    row_ = {.id = std::string(fields_.id()),
            .cluster = name(Cluster),
            .user = name(User),
            .account = name(Account),
            .partition = name(Partition),
            .qos = name(QosName),
            .constraints = name(Constraints),
            .reservation = name(Reservation)};
    read_id();
    read_times();
    read_state();
    read_plain_amounts();
    read_tres(ReqTres);
    if (row_.start) read_tres(AllocTres);
    if (row_.start && row_.cpus == 0)
      fail(AllocTres, "the job's CPU count in this column or in NCPUS");
    if (error_) return std::unexpected(*error_);
    return std::move(row_);
  }

 private:
  [[nodiscard]] std::string_view text(Column column) const { return fields_.texts[column]; }
  [[nodiscard]] bool blank(Column column) const {
    return is_sacct_word(text(column), {"", "Unknown", "None", "(null)", "null", "N/A", "NaN"});
  }
  [[nodiscard]] std::string name(Column column) const {
    return blank(column) ? "" : std::string(text(column));
  }

  void fail(Column column, const char* expected) {
    if (error_) return;
    error_ = refuse(std::string(SacctFields::kNames[column]) + " is " + quote_input(text(column)) +
                    "; expected " + expected)
                 .error();
  }

  void read_id() {
    if (row_.id.find_first_of("0123456789") != 0) fail(JobId, "a number");
    const std::size_t open = row_.id.find("_[");
    if (open == std::string::npos) return;
    // sacct truncates a long list and ends it with dots. Drop the last item, because it may be
    // incomplete.
    std::string list = row_.id.substr(open + 2, row_.id.find(']') - open - 2);
    if (list.ends_with("...")) list.erase(std::min(list.rfind(','), list.size()));
    row_.copies = slurm_array_size(list).value_or(0);
    if (row_.copies == 0) fail(JobId, "an array such as 7_[1-9]");
    row_.id.erase(open);
  }

  Number time(Column column) {
    if (blank(column) || text(column) == "0") return std::nullopt;
    const Number found = saved_time(text(column), fields_.dates);
    if (found) return found;
    const bool unclear =
        fields_.dates == DateOrder::Unknown && saved_time(text(column), DateOrder::DayFirst);
    fail(column, unclear ? "a time such as 2030-01-31T22:00:00, because no date in the file shows "
                           "whether the day or the month comes first"
                         : "a time such as 2030-01-31T22:00:00, or seconds since 1970");
    return 0;
  }

  Number span(Column clock, Column raw, std::int64_t unit) {
    const Column column = blank(raw) ? clock : raw;
    if (blank(column) || is_sacct_word(text(column), {"UNLIMITED", "Partition_Limit", "INVALID"})) {
      return std::nullopt;
    }
    const Number found = (column == raw ? slurm_count : slurm_seconds)(text(column));
    if (!found) fail(column, column == raw ? "a number" : "a time such as 1-02:30:00");
    return std::min(found.value_or(0) * (column == raw ? unit : 1), kTraceSecondsMax);
  }

  void read_times() {
    row_.submit = time(Submit).value_or(0);
    if (row_.submit == 0) fail(Submit, "a time");
    row_.eligible = time(Eligible);
    row_.start = time(Start);
    row_.end = time(End);
    row_.elapsed = span(Elapsed, ElapsedRaw, 1);
    row_.limit = span(Timelimit, TimelimitRaw, 60);
  }

  void read_state() {
    const std::string_view state = text(State).substr(0, text(State).find_first_of(" +"));
    row_.failed = is_sacct_word(
        state, {"FAILED", "TIMEOUT", "NODE_FAIL", "BOOT_FAIL", "OUT_OF_MEMORY", "OUT_OF_ME"});
    const bool runs = is_sacct_word(state, {"RUNNING", "SUSPENDED"});
    if (text(End).empty() && !runs && row_.start && row_.elapsed) {
      row_.end = *row_.start + *row_.elapsed;
    }
    // Slurm records a start time for a job that it rejects, and before version 22.05 also for a job
    // that is cancelled while it waits. Such a job never ran, and can be recognized because it ends
    // in the second in which it starts.
    const bool ended_at_once = row_.start == row_.end;
    const bool withdrawn = is_sacct_word(state, {"CANCELLED", "DEADLINE", "REVOKED"}) &&
                           ended_at_once && blank(AllocTres);
    const bool rejected =
        row_.failed && ended_at_once && (blank(AllocTres) || row_.start == row_.submit);
    if (withdrawn || rejected || row_.copies > 1 || same_word(state, "PENDING")) row_.start.reset();
  }

  // Parses a count. Slurm writes large counts with a unit, as in `2K` for 2048.
  std::int64_t count(Column column, std::string_view digits) {
    const Number milli =
        digits.ends_with('K') ? slurm_memory(digits.substr(0, digits.size() - 1)) : std::nullopt;
    const Number found = milli ? *milli * 1024 / 1000 : slurm_count(digits);
    if (found && *found <= kSacctCountMax) return *found;
    fail(column, "whole numbers up to 100000000");
    return 0;
  }

  std::int64_t mebibytes(Column column, std::string_view size) {
    const Number milli = slurm_memory(size);
    if (!milli) fail(column, "memory such as 4000M");
    return milli.value_or(0) / 1000;
  }

  std::int64_t first_count(std::initializer_list<Column> columns) {
    for (const Column column : columns) {
      if (const auto found = blank(column) ? 0 : count(column, text(column))) return found;
    }
    return 0;
  }

  void read_plain_amounts() {
    row_.cpus = first_count({AllocCpus, NCpus, ReqCpus});
    row_.nodes = first_count({AllocNodes, NNodes});
    const std::int64_t nodes = std::max<std::int64_t>(row_.nodes, 1);
    const bool replaced =
        (row_.start && !blank(AllocTres)) || text(ReqTres).find("mem=") != std::string_view::npos;
    if (std::string_view size = text(ReqMem); !blank(ReqMem) && !replaced) {
      // Before Slurm 21.08, ReqMem is the memory per CPU (suffix `c`) or per node (suffix `n`).
      const char per = size.back();
      if (per == 'c' || per == 'n' || per == '?') size.remove_suffix(1);
      row_.mem_mib = mebibytes(ReqMem, size) * (per == 'c' ? row_.cpus : per == 'n' ? nodes : 1);
    }
    for (const std::string& item : slurm_items(name(ReqGres))) {
      const Number each = slurm_count(item.substr(item.rfind(':') + 1));
      const bool gpu = item == "gpu" || item.find("gpu:") != std::string::npos;
      if (gpu) row_.gpus = each.value_or(1) * nodes;
      row_.has_other_resources = row_.has_other_resources || !gpu;
    }
  }

  // Parses a list of trackable resources (TRES), such as
  // `cpu=8,gres/gpu:a100=2,gres/gpu=2,mem=16G,node=2`.
  void read_tres(Column column) {
    if (blank(column)) return;
    row_.has_tres = true;
    std::int64_t of_models = 0;
    for (const std::string& item : slurm_items(text(column))) {
      const std::size_t equals = item.find('=');
      if (equals == std::string::npos) return fail(column, "a list such as cpu=8,mem=16G,node=2");
      const std::string key = item.substr(0, equals);
      const std::string_view value = std::string_view(item).substr(equals + 1);
      if (same_word(key, "cpu")) {
        row_.cpus = count(column, value);
      } else if (same_word(key, "node")) {
        row_.nodes = count(column, value);
      } else if (same_word(key, "mem")) {
        if (column == AllocTres || !row_.start || blank(AllocTres))
          row_.mem_mib = mebibytes(column, value);
      } else if (same_word(key, "billing")) {
        if (const Number units = slurm_count(value))
          row_.billing = static_cast<std::uint32_t>(*units);
      } else if (same_word(key, "gres/gpu")) {
        row_.gpus = count(column, value);
      } else if (key.starts_with("gres/gpu:")) {
        of_models += count(column, value);
        if (column == ReqTres) row_.gpu_model = key.substr(key.find(':') + 1);
      } else if (!same_word(key, "energy")) {
        row_.has_other_resources = true;
      }
    }
    row_.gpus = std::max(row_.gpus, of_models);
  }

  const SacctFields& fields_;
  SacctRow row_;
  std::optional<Refusal> error_;
};

}  // namespace

bool SacctFields::is_step() const {
  const auto has_dot = [](std::string_view id) { return id.find('.') < id.find('['); };
  return has_dot(texts[JobId]) || has_dot(texts[JobIdRaw]);
}

Result<SacctRow> sacct_row(const SacctFields& fields) { return SacctValues(fields).read(); }

}  // namespace meseta
