#include "model/traces/batsim.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/base/int128.hpp"
#include "engine/resources/text_cursor.hpp"
#include "model/traces/table.hpp"
#include "model/traces/trace_json.hpp"

namespace meseta {

namespace {

class BatsimReader {
 public:
  BatsimReader(std::string_view bytes, std::string_view file, const BatsimHost& host)
      : bytes_(bytes), file_(file), host_(host), json_(bytes, file) {}

  Result<Recording> read() {
    std::string_view jobs;
    json_.each_in(bytes_, '{', "the file", [&](const std::string& key, std::string_view text) {
      if (key == "jobs") jobs = text;
      if (key != "profiles") return;
      json_.each_in(text, '{', key, [&](const std::string& name, std::string_view profile) {
        profiles_[name] = {.text = profile};
      });
    });
    if (!jobs.empty()) {
      std::size_t count = 0;
      json_.each_in(jobs, '[', "jobs", [&](const std::string&, std::string_view) { ++count; });
      // Reserve space for the jobs, because a growing vector needs twice the memory. A valid job
      // takes at least 40 bytes of JSON.
      recording_.jobs.reserve(std::min(count, jobs.size() / 40));
      json_.each_in(jobs, '[', "jobs", [&](const std::string&, std::string_view job) { add(job); });
    }
    if (recording_.jobs.empty()) {
      json_.refuse_at(bytes_,
                      "the workload has no jobs; expected a 'jobs' array with at least one job");
    }
    if (json_.error()) return std::unexpected(*json_.error());
    communicating_.report(file_, "communication time is ignored; profiles with communication",
                          recording_);
    recording_.order_by_submission();
    return std::move(recording_);
  }

 private:
  using Nanoseconds = Int128;

  static constexpr int kNestingMax = 32;
  static constexpr std::int64_t kAmountMax = 999'999'999'999'999'999;
  // A time that is longer than any trace. Sums of times are capped at this value to avoid overflow.
  static constexpr Nanoseconds kTooLong = Nanoseconds{1} << 90U;

  struct Run {
    Nanoseconds each = 0;    // The time that each host needs, regardless of the number of hosts.
    Nanoseconds shared = 0;  // The time for work that is divided among the job's hosts.
    bool fails = false;
  };
  struct Profile {
    std::string_view text;
    // The parsed profile. It is parsed only when a job uses it, so unused profiles may have
    // unsupported types.
    std::optional<Run> run;
  };

  static Duration time_of(TraceNumber number) {
    return seconds(number.whole) + nanoseconds(number.billionths);
  }
  static bool is_one_of(std::string_view type, std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), type) != names.end();
  }

  void add(std::string_view text) {
    const JsonPart& from = json_.record(text);
    TraceJob job{.name = job_name_of(json_.text(from, "id")),
                 .submit = time_of(json_.number(from, "subtime", 0, kTraceSecondsMax)),
                 .tasks = static_cast<std::uint32_t>(json_.integer(from, "res", 1, 10'000'000)),
                 .cpus_milli = host_.cpus_milli,
                 .mem_mib = host_.mem_mib};
    if (from["walltime"].given()) {
      // A walltime of -1, or a very large walltime, means that there is no limit.
      const TraceNumber limit = json_.number(from, "walltime", -1, kAmountMax);
      if (limit.whole <= kTraceSecondsMax && time_of(limit) > Duration{})
        job.estimate = time_of(limit);
    }
    const std::string profile(json_.text(from, "profile"));
    const Run run = run_of(profile, text, 0);
    const Nanoseconds needs = run.each + run.shared / job.tasks;
    const bool stopped = job.estimate && needs > job.estimate->ns;
    if (!stopped && needs > seconds(kTraceSecondsMax).ns) {
      json_.refuse_at(
          text, "the job runs for more than ten years; expected a shorter profile or a walltime");
    }
    job.duration = stopped ? *job.estimate : nanoseconds(static_cast<std::int64_t>(needs));
    if (stopped || run.fails) job.outcome = TraceOutcome::Failed;
    recording_.add(std::move(job), {profile});
  }

  // Returns the running time and outcome of the profile `name`. `user` is the JSON text of the job
  // or sequence that refers to the profile, for the position in error messages.
  Run run_of(const std::string& name, std::string_view user, int depth) {
    const auto found = profiles_.find(name);
    if (found == profiles_.end()) {
      json_.refuse_at(
          user, "there is no profile " + quote_input(name) + "; expected a name in 'profiles'");
    } else if (depth > kNestingMax) {
      json_.refuse_at(
          user, "the sequence contains itself or is nested too deeply; expected at most 32 levels");
    }
    if (json_.error()) return {};
    Profile& profile = found->second;
    if (!profile.run) profile.run = read_profile(name, profile.text, depth);
    return *profile.run;
  }

  // Parses one profile. Each type is accepted under several names, because the names differ between
  // versions of Batsim.
  Run read_profile(const std::string& name, std::string_view text, int depth) {
    const JsonPart& from = json_.record(text);
    const std::string_view type = json_.text(from, "type");
    const bool fails = from["ret"].given() && json_.integer(from, "ret", INT32_MIN, INT32_MAX) != 0;
    Run run;
    if (is_one_of(type, {"delay", "DelayProfile"})) {
      run.each = time_of(json_.number(from, "delay", 0, kTraceSecondsMax)).ns;
    } else if (is_one_of(type, {"composed", "SequentialCompositionProfile"})) {
      run = sequence(from, text, depth);
    } else if (is_one_of(type, {"parallel_homogeneous_total", "msg_par_hg_tot"})) {
      run.shared = computation(name, from);
    } else if (is_one_of(type, {"parallel", "msg_par", "ptask", "ParallelTaskProfile",
                                "parallel_homogeneous", "msg_par_hg", "ptask_homogeneous",
                                "ParallelTaskHomogeneousProfile"})) {
      const bool spread =
          is_one_of(from["generation_strategy"].text,
                    {"DefinedAmountsSpreadUniformly", "defined_amount_spread_uniformly"});
      (spread ? run.shared : run.each) = computation(name, from);
    } else {
      json_.refuse_member(
          from, "type",
          "a delay, a parallel task or a sequence: other profiles need a simulated platform");
    }
    run.fails = run.fails || fails;
    return run;
  }

  // Returns the computation time of the profile. If the hosts have different amounts of
  // computation, the largest amount is used.
  Nanoseconds computation(const std::string& name, const JsonPart& from) {
    if (!host_.megaflops) {
      json_.refuse_record("profile " + quote_input(name) +
                          " specifies an amount of computation instead of a time; expected a host "
                          "speed in the scenario's trace, such as gflops_per_processor: 1");
      return 0;
    }
    if (largest(from, "com") > 0) communicating_.add(name);
    return Nanoseconds{largest(from, "cpu")} * 1000 / *host_.megaflops;
  }

  // Returns the value of the member `key`, or its largest element if it is an array. Returns 0 if
  // the member is missing.
  std::int64_t largest(const JsonPart& from, std::string_view key) {
    if (from[key].kind != JsonPart::Kind::Array) {
      return from[key].given() ? json_.number(from, key, 0, kAmountMax).whole : 0;
    }
    std::int64_t most = 0;
    for (const JsonPart& item : from[key].items) {
      const auto amount = read_trace_number(item.text);
      if (amount && !amount->negative()) {
        most = std::max(most, amount->whole);
      } else {
        json_.refuse_record(std::string(key) + " contains " + quote_input(item.text) +
                            "; expected numbers from 0 to " + std::to_string(kAmountMax));
      }
    }
    return most;
  }

  // Returns the total time of a sequence of profiles. The sequence ends after the first profile
  // that fails.
  Run sequence(const JsonPart& from, std::string_view text, int depth) {
    const std::string_view count = from["nb"].given() ? "nb" : "repeat";
    const std::int64_t times = from[count].given() ? json_.integer(from, count, 1, INT32_MAX) : 1;
    std::vector<std::string> names;
    for (const JsonPart& item : json_.list(from, "seq")) names.emplace_back(item.text);
    if (names.empty()) json_.refuse_member(from, "seq", "the name of at least one profile");
    Run sum;
    for (const std::string& name : names) {
      const Run part = run_of(name, text, depth + 1);
      sum = {std::min(sum.each + part.each, kTooLong), std::min(sum.shared + part.shared, kTooLong),
             part.fails};
      if (sum.fails) return sum;
    }
    return {std::min(sum.each * times, kTooLong), std::min(sum.shared * times, kTooLong)};
  }

  std::string_view bytes_;
  std::string_view file_;
  BatsimHost host_;
  TraceJson json_;
  std::map<std::string, Profile, std::less<>> profiles_;
  OddJobs communicating_;
  Recording recording_ = Recording::with_labels({"profile"});
};

}  // namespace

Result<Recording> read_batsim(std::string_view bytes, std::string_view file,
                              const BatsimHost& host) {
  return BatsimReader(bytes, file, host).read();
}

}  // namespace meseta
