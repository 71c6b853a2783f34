#include "model/traces/philly.hpp"

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"
#include "model/traces/trace_json.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kPhillyCardsMax = 1024;

// Parses a time such as `2017-10-07 01:12:09` into the time since 1970, or returns nullopt if it is
// invalid. The log has no time zone.
std::optional<Duration> philly_time(std::string_view text) {
  if (text.size() != 19 || (text[10] != ' ' && text[10] != 'T')) return std::nullopt;
  if (text[4] != '-' || text[7] != '-' || text[13] != ':' || text[16] != ':') return std::nullopt;
  const auto field = [&](std::size_t at, std::size_t digits) {
    return static_cast<std::int64_t>(read_number(text.substr(at, digits)).value_or(9999));
  };
  const std::int64_t year = field(0, 4);
  const std::int64_t month = field(5, 2);
  if (year < 1970 || year > 2099 || month < 1 || month > 12) return std::nullopt;
  const std::array<std::int64_t, 12> lengths = {
      31, year % 4 == 0 ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
  const std::int64_t day = field(8, 2);
  if (day < 1 || day > lengths[static_cast<std::size_t>(month - 1)] || field(11, 2) > 23 ||
      field(14, 2) > 59 || field(17, 2) > 60) {
    return std::nullopt;
  }
  const std::int64_t before = (year - 1970) * 365 + (year - 1969) / 4 + day - 1;
  return days(std::accumulate(lengths.begin(), lengths.begin() + month - 1, before)) +
         hours(field(11, 2)) + minutes(field(14, 2)) + seconds(field(17, 2));
}

class PhillyLog {
 public:
  PhillyLog(std::string_view bytes, std::string_view file, const PhillyCard& card)
      : file_(file), card_(card), json_(bytes, file) {}

  Result<Recording> read() {
    json_.each_record([&](const JsonPart& job) { add(job); });
    if (json_.error()) return std::unexpected(*json_.error());
    if (recording_.jobs.empty()) {
      return refuse(file_ + ":1: no job has an attempt with GPUs and times; expected at least one");
    }
    for (const auto& [index, since] : running_) {
      TraceJob& job = recording_.jobs[index];
      job.duration =
          std::min(job.duration.value_or(Duration{}) + last_ - since, seconds(kTraceSecondsMax));
    }
    recording_.order_by_submission();
    const Duration start = recording_.jobs.front().submit;
    for (TraceJob& job : recording_.jobs) job.submit = job.submit - start;
    if (last_ - start > seconds(kTraceSecondsMax)) {
      return refuse(file_ + ":1: the log covers more than ten years; expected a shorter one");
    }
    unknown_.report(file_, "left out: jobs without an attempt that has GPUs and times", recording_);
    return std::move(recording_);
  }

 private:
  void add(const JsonPart& from) {
    TraceJob job{.name = job_name_of(json_.text(from, "jobid")), .card_milli = 1000};
    const auto submitted = time_in(from, "submitted_time");
    if (!submitted) json_.refuse_member(from, "submitted_time", kTimeForm);
    job.submit = submitted.value_or(Duration{});
    if (same_word(from["status"].text, "failed")) job.outcome = TraceOutcome::Failed;
    // The start time of the job's last attempt, if that attempt has not ended.
    std::optional<Duration> since;
    for (const JsonPart& attempt : json_.list(from, "attempts")) {
      const auto start = time_in(attempt, "start_time");
      const auto end = time_in(attempt, "end_time");
      since = end ? std::nullopt : start;
      if (start && !job.recorded_wait)
        job.recorded_wait = std::max(*start - job.submit, Duration{});
      if (start && end) {
        // The end can be before the start if daylight saving time ended during the attempt.
        const Duration ran = std::max(*end - *start, Duration{});
        job.duration = std::min(job.duration.value_or(Duration{}) + ran, seconds(kTraceSecondsMax));
      }
      set_size(attempt, job);
    }
    if (job.cards == 0 || (!job.duration && !since)) return unknown_.add(job.name);
    if (since) running_.emplace_back(recording_.jobs.size(), *since);
    recording_.add(std::move(job), {from["vc"].text, from["user"].text});
  }

  void set_size(const JsonPart& attempt, TraceJob& job) {
    std::size_t all = 0;
    std::size_t each = 0;
    for (const JsonPart& machine : json_.list(attempt, "detail")) {
      const std::size_t cards = json_.list(machine, "gpus").size();
      if (cards > kPhillyCardsMax) json_.refuse_member(machine, "gpus", "at most 1024 cards");
      all += cards;
      each = std::gcd(each, cards);
    }
    if (each == 0) return;
    job.tasks = static_cast<std::uint32_t>(all / each);
    job.cards = static_cast<std::uint32_t>(each);
    job.cpus_milli = card_.cpus_milli * job.cards;
    job.mem_mib = card_.mem_mib * job.cards;
  }

  std::optional<Duration> time_in(const JsonPart& from, std::string_view key) {
    const JsonPart& member = from[key];
    if (member.items.empty() && (member.text.empty() || member.text == "None")) return std::nullopt;
    const auto time = philly_time(member.text);
    if (!time) json_.refuse_member(from, key, kTimeForm);
    last_ = std::max(last_, time.value_or(last_));
    return time;
  }

  static constexpr const char* kTimeForm = "a time such as 2017-10-07 01:12:09";

  std::string file_;
  PhillyCard card_;
  TraceJson json_;
  Recording recording_ = Recording::with_labels({"vc", "user"});
  Duration last_;  // The latest time in the log.
  // The jobs that still run at the end of the log: the index of each job, and the start time of its
  // last attempt.
  std::vector<std::pair<std::size_t, Duration>> running_;
  OddJobs unknown_;
};

// Returns the GPU model in `column` without spaces, so that both `24GB` and `24 GB` become `24GB`.
Result<std::string> philly_model(const Csv& csv, std::size_t column) {
  std::string model(csv.field(column));
  std::erase(model, ' ');
  const auto plain = [](char c) {
    return ('0' <= c && c <= '9') || ('A' <= c && c <= 'Z') || ('a' <= c && c <= 'z') || c == '.';
  };
  if (!model.empty() && model.size() <= 32 && std::all_of(model.begin(), model.end(), plain)) {
    return model;
  }
  return csv.refuse_field(column, "is " + quote_input(model) + "; expected a size such as 24GB");
}

}  // namespace

Result<Recording> read_philly_jobs(std::string_view bytes, std::string_view file,
                                   const PhillyCard& card) {
  return PhillyLog(bytes, file, card).read();
}

Result<std::vector<TraceNode>> read_philly_machines(std::string_view bytes, std::string_view file,
                                                    const PhillyCard& card) {
  return read_philly_machine_table(bytes, file, card, nullptr);
}

Result<std::vector<TraceNode>> read_philly_machine_table(std::string_view bytes,
                                                         std::string_view file,
                                                         const PhillyCard& card,
                                                         std::vector<std::string>* warnings) {
  static constexpr std::array<std::string_view, 3> kColumns = {"machineId", "number of GPUs",
                                                               "single GPU mem"};
  auto csv = Csv::open(bytes, file, kColumns);
  if (!csv) csv = Csv::open_by_position(bytes, file, kColumns);
  TRY(csv);
  std::vector<TraceNode> nodes;
  std::set<std::string> names;
  for (;;) {
    const auto more = csv->next();
    TRY(more);
    if (!*more && nodes.empty()) {
      return csv->refuse_row("there are no rows after the header; expected at least one");
    }
    if (!*more && warnings != nullptr) *warnings = csv->warnings();
    if (!*more) return nodes;
    const auto name = csv->name(0);
    TRY(name);
    if (!names.insert(*name).second) {
      return csv->refuse_field(
          0, "is " + quote_input(*name) + " a second time; expected unique names");
    }
    const auto cards = csv->integer(1, 1, kPhillyCardsMax);
    TRY(cards);
    const auto model = philly_model(*csv, 2);
    TRY(model);
    nodes.push_back({.name = *name,
                     .cpus_milli = card.cpus_milli * *cards,
                     .mem_mib = card.mem_mib * *cards,
                     .cards = static_cast<std::uint32_t>(*cards),
                     .model = *model});
  }
}

}  // namespace meseta
