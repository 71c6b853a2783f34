#include "model/traces/swf.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/odd_rows.hpp"
#include "model/traces/table.hpp"

namespace meseta {

namespace {

constexpr std::size_t kFields = 18;
constexpr std::int64_t kProcessorsMax = 10'000'000;
constexpr std::int64_t kNumberMax = 1'000'000'000'000;

enum Field : std::size_t {
  Number,
  Submit,
  Wait,
  RunTime,
  Allocated,
  CpuTime,
  MemoryUsed,
  Requested,
  TimeRequested,
  MemoryRequested,
  Status,
  User,
  Group,
  Executable,
  Queue,
  Partition,
  Preceding,
  ThinkTime
};

enum class Form : std::uint8_t { Integer, Decimal, Unused };

struct FieldRule {
  std::string_view name;
  std::int64_t min;
  std::int64_t max;
  Form form = Form::Integer;
};

constexpr std::array<FieldRule, kFields> kRules = {{
    {"job number", 0, kNumberMax},
    {"submit time", 0, kNumberMax, Form::Decimal},
    {"wait time", -1, kTraceSecondsMax, Form::Decimal},
    {"run time", -1, kTraceSecondsMax, Form::Decimal},
    {"processors allocated", -1, kProcessorsMax},
    {"cpu time", -1, kNumberMax, Form::Decimal},
    {"memory used", -1, kNumberMax, Form::Decimal},
    {"processors requested", -1, kProcessorsMax},
    {"time requested", -1, kNumberMax, Form::Unused},
    {"memory requested", -1, kNumberMax, Form::Decimal},
    {"status", -kNumberMax, kNumberMax},
    {"user", -1, kNumberMax},
    {"group", -1, kNumberMax},
    {"executable", -1, kNumberMax, Form::Unused},
    {"queue", -1, kNumberMax},
    {"partition", -1, kNumberMax},
    {"preceding job", -1, kNumberMax, Form::Unused},
    {"think time", -1, kNumberMax, Form::Unused},
}};

using Texts = std::array<std::string_view, kFields>;
using Values = std::array<TraceNumber, kFields>;

constexpr TraceNumber kUnknownValue{-1, 0};

bool begins_comment(char c) { return c == ';' || c == '#'; }
bool is_part(std::int64_t status) { return 2 <= status && status <= 4; }
bool is_exit_code(std::int64_t status) { return status < -1 || 5 < status; }
bool has_failed(const SwfJob& job) {
  return job.status == 0 || job.status == 4 || is_exit_code(job.status);
}

// Splits `row` at whitespace into `texts`, and stops at a comment. Returns the number of fields in
// the row, which can be larger than kFields.
std::size_t split_by_blanks(std::string_view row, Texts& texts) {
  std::size_t count = 0;
  std::size_t at = 0;
  for (;;) {
    while (at < row.size() && is_blank(row[at])) ++at;
    if (at == row.size() || begins_comment(row[at])) return count;
    const std::size_t begin = at;
    while (at < row.size() && !is_blank(row[at])) ++at;
    if (count < kFields) texts[count] = row.substr(begin, at - begin);
    ++count;
  }
}

// Splits `row` at `separator` into `texts`, for a log that was saved by a spreadsheet. Returns the
// number of fields, without counting empty extra fields at the end of the row.
std::size_t split_by(char separator, std::string_view row, Texts& texts) {
  std::size_t count = 0;
  std::size_t used = 0;
  for (;;) {
    const std::size_t end = std::min(row.find(separator), row.size());
    std::string_view text = trimmed(row.substr(0, end));
    if (text.size() >= 2 && text.starts_with('"') && text.ends_with('"')) {
      text = text.substr(1, text.size() - 2);
    }
    if (count < kFields) texts[count] = text;
    ++count;
    if (!text.empty()) used = count;
    if (end == row.size()) break;
    row.remove_prefix(end + 1);
  }
  return used == 0 ? 0 : std::max(used, std::min(count, kFields));
}

SwfJob make_job(const Values& values) {
  const auto first_known = [&](Field a, Field b, std::int64_t otherwise) {
    if (values[a].whole > 0) return values[a].whole;
    return values[b].whole > 0 ? values[b].whole : otherwise;
  };
  const auto time = [&](Field field) {
    return values[field].negative() ? kUnknownValue : values[field];
  };
  const TraceNumber submit = time(Submit);
  const TraceNumber wait = time(Wait);
  const TraceNumber cpu_time = values[CpuTime];
  const bool by_cpu_time = time(RunTime) == kUnknownValue && cpu_time != TraceNumber{} &&
                           cpu_time.whole < kTraceSecondsMax;
  const TraceNumber run = time(by_cpu_time ? CpuTime : RunTime);
  return {.number = values[Number].whole,
          .submit = submit.whole,
          .wait = wait.whole,
          .run_time = run.whole,
          .processors = first_known(Allocated, Requested, 1),
          .memory_kb = first_known(MemoryRequested, MemoryUsed, -1),
          .status = values[Status].whole,
          .user = values[User].whole,
          .group = values[Group].whole,
          .queue = values[Queue].whole,
          .partition = values[Partition].whole,
          .submit_fraction = nanoseconds(submit.billionths),
          .wait_fraction = nanoseconds(wait.billionths),
          .run_fraction = nanoseconds(run.billionths),
          .time_requested = values[TimeRequested].whole,
          .preceding = values[Preceding].whole,
          .think =
              std::max(seconds(values[ThinkTime].whole) + nanoseconds(values[ThinkTime].billionths),
                       Duration{})};
}

// Adds the run time of `part`, which is a later part of the same job, to `job`. The job takes the
// status of that part.
void add_part(SwfJob& job, const SwfJob& part) {
  job.status = part.status;
  if (part.run_time < 0) return;
  job.run_time =
      std::min(std::max<std::int64_t>(job.run_time, 0) + part.run_time, kTraceSecondsMax);
  job.run_fraction = job.run_fraction + part.run_fraction;
}

class LogReader {
 public:
  LogReader(std::string_view bytes, std::string_view file) : rows_(bytes, file), file_(file) {}

  Result<SwfLog> read(bool strict) {
    BadRows bad;
    for (;;) {
      const auto more = rows_.next();
      TRY(more);
      if (!*more) break;
      if (const auto taken = take_row(); !taken) bad.add(taken.error());
    }
    warn(titles_, "the text above the jobs is left out; fields are read by their position");
    TRY(bad.check_skippable(log_.jobs.size(), strict ? nullptr : &log_.warnings));
    if (log_.jobs.empty()) {
      return refuse(file_ + ":1: the log has no jobs; expected one row of 18 numbers per job");
    }
    TRY(set_start());
    std::stable_sort(log_.jobs.begin(), log_.jobs.end(), [](const SwfJob& a, const SwfJob& b) {
      return std::tie(a.submit, a.submit_fraction) < std::tie(b.submit, b.submit_fraction);
    });
    warn(long_rows_, "the row has more than 18 fields; the extra fields are ignored");
    warn(exit_codes_, "status " + exit_codes_.example +
                          " is not defined by the format; the job counts as failed");
    warn(sizeless_, "the job has no processor count; it gets one processor");
    warn(links_, "preceding job or think time is " + quote_input(links_.example) +
                     "; it counts as unknown");
    warn(sums_, "the last row is a totals row; it is left out");
    return std::move(log_);
  }

 private:
  // Records where a job number first appeared: the row in the file, the index in `log_.jobs`, and
  // whether only parts of the job have been read.
  struct Seen {
    std::size_t row;
    std::size_t index;
    bool part;
  };

  Result<void> take_row() {
    std::string_view row = trimmed(rows_.row());
    if (row.size() > 2 && row.front() == '"' && row.find('"', 1) == row.size() - 1) {
      row = row.substr(1, row.size() - 2);  // A spreadsheet has quoted the whole row.
    }
    if (row.empty()) return {};
    // A spreadsheet may have put the comment in quotes.
    if (begins_comment(row[row.front() == '"' && row.size() > 1 ? 1 : 0])) {
      read_comment(row);
      return {};
    }
    const std::size_t count = split(row);
    if (count == 0 || skips_text(count)) return {};
    if (count < kFields) {
      return rows_.refuse_row("the row has " + std::to_string(count) +
                              " fields; expected 18, or a comment that begins with ';'");
    }
    if (count > kFields) long_rows_.add(rows_.number(), {});
    auto values = read_values();
    TRY(values);
    (*values)[Preceding] = read_link(Preceding, kNumberMax);
    if (!(*values)[Preceding].negative())
      (*values)[ThinkTime] = read_link(ThinkTime, kTraceSecondsMax);
    const bool sizeless = (*values)[Allocated].whole <= 0 && (*values)[Requested].whole <= 0;
    if (sizeless) sizeless_.add(rows_.number(), {});
    return add(make_job(*values));
  }

  void read_comment(std::string_view row) {
    const auto read = [&](std::string_view key, std::int64_t& value) {
      const std::size_t found = row.find(key);
      if (found == std::string_view::npos) return;
      const auto number = read_trace_number(trimmed(row.substr(found + key.size())));
      if (number) value = number->whole;
    };
    read("UnixStartTime:", unix_start_);
    read("MaxProcs:", log_.processors);
  }

  // Returns true if the current row must be skipped, because it is a title above the jobs or a
  // final row of totals.
  bool skips_text(std::size_t count) {
    if (!log_.jobs.empty()) {
      if (!rows_.last() || !is_total_word(texts_[0])) return false;
      sums_.add(rows_.number(), {});
      return true;
    }
    const auto numbers =
        std::count_if(texts_.begin(), texts_.begin() + std::min(count, kFields),
                      [](auto text) { return read_trace_number(text).has_value(); });
    const bool data = read_trace_number(texts_[0]) || std::cmp_greater(numbers, kFields / 2);
    if (data || titles_.count == kTitleRowsMax) return false;
    titles_.add(rows_.number(), {});
    separator_.reset();
    return true;
  }

  // Splits `row` into `texts_` and returns the number of fields. The separator is detected from the
  // first row that has a job.
  std::size_t split(std::string_view row) {
    if (!separator_) {
      (void)split_by_blanks(row, texts_);
      const std::size_t found = texts_[0].find_first_of(",;");
      separator_ = found == std::string_view::npos ? ' ' : texts_[0][found];
    }
    return separator_ == ' ' ? split_by_blanks(row, texts_) : split_by(*separator_, row, texts_);
  }

  Result<Values> read_values() const {
    Values values{};
    const bool part = is_part(read_trace_number(texts_[Status]).value_or(kUnknownValue).whole);
    for (std::size_t i = 0; i < kFields; ++i) {
      const FieldRule& rule = kRules[i];
      const std::string_view text = texts_[i];
      // Only the first part of a job has a submit time, so a part may have -1 in this field.
      const std::int64_t min = i == Submit && part ? -1 : rule.min;
      values[i] = kUnknownValue;
      if (rule.form == Form::Unused || (text.empty() && min < 0)) continue;
      if (rule.form == Form::Decimal) {
        const auto value = rows_.decimal(text, rule.name, min, rule.max);
        TRY(value);
        values[i] = *value;
      } else {
        const auto value = rows_.integer(text, rule.name, min, rule.max);
        TRY(value);
        values[i] = {*value, 0};
      }
    }
    // Logs mark "no limit" in the requested time in many different ways, so an invalid value counts
    // as unknown and is not an error.
    const auto asked = read_trace_number(texts_[TimeRequested]).value_or(kUnknownValue);
    if (0 < asked.whole && asked.whole <= kTraceSecondsMax) values[TimeRequested] = asked;
    return values;
  }

  // Reads the field for the preceding job or the think time. Some logs use these fields for other
  // data, so an invalid value counts as unknown and causes a warning. 0 also counts as unknown,
  // because job numbers start at 1.
  TraceNumber read_link(Field field, std::int64_t max) {
    const auto value = read_trace_number(texts_[field]);
    if (texts_[field].empty() || value == kUnknownValue || value == TraceNumber{})
      return kUnknownValue;
    const bool fits = value && !value->negative() && value->whole <= max;
    if (fits && (field == ThinkTime || value->billionths == 0)) return *value;
    links_.add(rows_.number(), texts_[field]);
    return kUnknownValue;
  }

  Result<void> add(const SwfJob& job) {
    const bool part = is_part(job.status);
    const auto [place, added] =
        seen_.try_emplace(job.number, Seen{rows_.number(), log_.jobs.size(), part});
    Seen& first = place->second;
    if (added) {
      log_.jobs.push_back(job);
    } else if (part) {
      if (first.part) add_part(log_.jobs[first.index], job);
      return {};
    } else if (first.part) {
      log_.jobs[first.index] = job;
      first.part = false;
    } else {
      return rows_.refuse_field(texts_[Number], "job number is " + quote_input(texts_[Number]) +
                                                    ", as in row " + std::to_string(first.row) +
                                                    "; expected unique numbers");
    }
    if (is_exit_code(job.status)) exit_codes_.add(rows_.number(), texts_[Status]);
    return {};
  }

  // Makes all submit times relative to the start of the log.
  Result<void> set_start() {
    std::int64_t first = INT64_MAX;
    for (const SwfJob& job : log_.jobs) {
      if (job.submit >= 0) first = std::min(first, job.submit);
    }
    std::int64_t start = 0;
    if (kTraceSecondsMax < first && first < INT64_MAX) {
      const bool given = unix_start_ > first - kTraceSecondsMax && unix_start_ <= first;
      start = given ? unix_start_ : first;
    }
    for (SwfJob& job : log_.jobs) {
      if (job.submit - start > kTraceSecondsMax) {
        return refuse(file_ + ":" + std::to_string(seen_.at(job.number).row) +
                      ": submit time is more than ten years after the start of the log; expected "
                      "an earlier time");
      }
      job.submit = std::max<std::int64_t>(job.submit - start, 0);
    }
    return {};
  }

  void warn(const OddRows& rows, const std::string& what) {
    rows.report(file_, what, log_.warnings);
  }

  Rows rows_;
  std::string file_;
  SwfLog log_;
  std::map<std::int64_t, Seen> seen_;  // The jobs that have been read, keyed by job number.
  // The field separator, once it is known. A space stands for any amount of whitespace.
  std::optional<char> separator_;
  std::int64_t unix_start_ = 0;
  Texts texts_;  // The fields of the current row.
  OddRows long_rows_;
  OddRows exit_codes_;
  OddRows sizeless_;
  OddRows titles_;
  OddRows sums_;
  OddRows links_;
};

}  // namespace

Result<SwfLog> read_swf(std::string_view bytes, std::string_view file) {
  return LogReader(bytes, file).read(false);
}

Result<std::vector<SwfJob>> parse_swf(std::string_view bytes, std::string_view file) {
  auto log = LogReader(bytes, file).read(true);
  TRY(log);
  return std::move(log->jobs);
}

bool never_ran(const SwfJob& job) {
  // A job that fails in the moment of its submission was rejected.
  const bool rejected = has_failed(job) && job.wait <= 0 && job.wait_fraction == Duration{};
  const bool took_no_time = job.run_time == 0 && job.run_fraction == Duration{};
  return job.run_time < 0 || ((job.status == 5 || rejected) && took_no_time);
}

TraceJob job_of(const SwfJob& job, const SwfProcessor& processor) {
  TraceJob trace_job;
  trace_job.name = std::to_string(job.number);
  trace_job.submit = seconds(job.submit) + job.submit_fraction;
  trace_job.tasks = static_cast<std::uint32_t>(job.processors);
  trace_job.cpus_milli = processor.cpus_milli;
  // Rounded up: a task that used 1 KB needs more than nothing.
  trace_job.mem_mib = job.memory_kb > 0 ? (job.memory_kb + 1023) / 1024 : processor.mem_mib;
  trace_job.duration = seconds(std::max<std::int64_t>(job.run_time, 0)) + job.run_fraction;
  if (job.time_requested > 0) trace_job.estimate = seconds(job.time_requested);
  trace_job.outcome = has_failed(job) ? TraceOutcome::Failed : TraceOutcome::Finished;
  if (never_ran(job)) {
    trace_job.deadline =
        trace_job.submit + seconds(std::max<std::int64_t>(job.wait, 0)) + job.wait_fraction;
  } else if (job.wait >= 0) {
    trace_job.recorded_wait = seconds(job.wait) + job.wait_fraction;
  }
  trace_job.think = job.think;
  return trace_job;
}

}  // namespace meseta
