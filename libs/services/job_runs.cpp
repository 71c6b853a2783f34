#include "services/job_runs.hpp"

#include <algorithm>
#include <utility>

#include "services/reconcile/reconciler.hpp"
#include "services/time_zone.hpp"

namespace meseta::services {

namespace {

// If the clock is set back by less than this, no scheduled time runs twice. A larger step counts as
// a correction of the clock, and the schedule continues from the new time.
constexpr Duration kClockStepMax = hours(3);

bool has_open_run(const Service& job) {
  return !job.job.runs.empty() && job.job.runs.back().ended == kTimeMax;
}

bool index_has_ended(std::uint32_t failures) { return failures >= JobRecord::kFailed; }

// Returns the lowest version whose instances belong to the current run. Instances of older versions
// are left over from a run that was replaced. A state in an older format has no record of its run.
// If such a job has a schedule, a new version does not replace the run, so the version of the first
// instance is returned.
std::uint32_t first_version_of_run(const Service& job) {
  if (has_open_run(job)) return job.job.runs.back().version;
  const bool has_earlier_instance = job.job.runs.empty() && !job.terms.schedule.empty() &&
                                    !job.instances.empty() && job.instances.front().live();
  return has_earlier_instance ? job.instances.front().version : job.target.number;
}

std::vector<JobRun>::iterator first_run(JobRecord& record) {
  return std::partition_point(record.runs.begin(), record.runs.end(),
                              [](const JobRun& run) { return run.missed(); });
}

// Records one scheduled time as missed. Consecutive missed times with the same reason share one
// record.
void record_missed(Service& job, Time time, const std::string& why) {
  std::vector<JobRun>& runs = job.job.runs;
  const auto end = first_run(job.job);
  const bool has_run_since = end != runs.begin() && end != runs.end() &&
                             runs.back().began > (end - 1)->ended && runs.back().began <= time;
  if (end != runs.begin() && !has_run_since && (end - 1)->failure == why &&
      (end - 1)->ended < time) {
    (end - 1)->ended = time;
    ++(end - 1)->instances;
    return;
  }
  const bool is_full = end - runs.begin() == std::ptrdiff_t{kJobRunsMax};
  runs.insert(
      end,
      {.version = job.target.number, .began = time, .ended = time, .instances = 1, .failure = why});
  if (is_full) runs.erase(runs.begin());
}

// Records the scheduled times up to `wall` as missed, except for the latest time, which is
// returned. At least one scheduled time must be due.
Time miss_all_but_latest(Service& job, Time wall, const std::string& why) {
  // This bounds the loop, because a clock can jump by years. It covers about ten weeks of a job
  // that runs every minute.
  constexpr int kTimesMax = 100'000;
  const auto schedule = Schedule::parse(job.terms.schedule);
  const auto zone = TimeZone::parse(job.terms.zone_rule);
  Time latest = next_run(job);
  for (int i = 0; i < kTimesMax; ++i) {
    const Time next = zone->next_after(*schedule, latest);
    if (next > wall) break;
    record_missed(job, std::exchange(latest, next), why);
  }
  job.scheduled = wall;
  return latest;
}

JobRun& open_run(Service& job) {
  JobRecord& record = job.job;
  if (has_open_run(job)) return record.runs.back();
  record.runs.push_back({.number = record.runs.empty() ? 1 : record.runs.back().number + 1,
                         .version = first_version_of_run(job),
                         .began = kTimeMax,
                         .instances = job.terms.instances});
  const auto first = first_run(record);
  if (record.runs.end() - first > std::ptrdiff_t{kJobRunsMax}) record.runs.erase(first);
  record.failures.assign(job.terms.instances, job.failures);
  record.awaits_first_run = false;
  record.lost.clear();
  return record.runs.back();
}

void end_run(Service& job, const JobRun& run) {
  const std::uint32_t failed = run.instances - run.finished;
  job.stage = failed == 0 ? Service::Stage::Done : Service::Stage::Stopped;
  job.failure = run.failure;
  if (failed == 0) {
    job.job.failures.clear();
    job.job.lost.clear();
  } else if (run.instances > 1) {
    job.failure =
        std::to_string(failed) + " of " + std::to_string(run.instances) + " failed; " + run.failure;
  }
}

}  // namespace

bool recurs(const Service& job) { return !job.terms.schedule.empty() || job.job.follows; }

std::uint32_t parallelism_of(const Service& job) {
  const std::uint32_t all = has_open_run(job) ? job.job.runs.back().instances : job.terms.instances;
  return job.terms.at_once == 0 ? all : std::min(all, job.terms.at_once);
}

std::vector<std::uint32_t> launchable_indexes(const Service& job) {
  const std::uint32_t width = parallelism_of(job);
  if (job.stage != Service::Stage::Rolling || job.removed || job.instances.size() >= width)
    return {};
  std::vector<std::uint32_t> failures =
      has_open_run(job) ? job.job.failures : std::vector<std::uint32_t>(job.terms.instances);
  const std::uint32_t version = first_version_of_run(job);
  for (const Instance& one : job.instances) {
    if (one.version < version || one.index >= failures.size()) return {};
    failures[one.index] = JobRecord::kFinished;
  }
  std::vector<std::uint32_t> indexes;
  const std::size_t free_slots = width - job.instances.size();
  for (std::uint32_t index = 0; index < failures.size() && indexes.size() < free_slots; ++index) {
    if (!index_has_ended(failures[index])) indexes.push_back(index);
  }
  return indexes;
}

std::uint32_t launchable_runs(const Service& job) {
  return static_cast<std::uint32_t>(launchable_indexes(job).size());
}

Time next_run(const Service& job) {
  if (job.terms.schedule.empty() || job.scheduled == kTimeMax) return kTimeMax;
  const auto schedule = Schedule::parse(job.terms.schedule);
  const auto zone = TimeZone::parse(job.terms.zone_rule);
  return schedule && zone ? zone->next_after(*schedule, job.scheduled) : kTimeMax;
}

std::string run_progress(const Service& job) {
  if (job.stage != Service::Stage::Rolling || job.removed || !has_open_run(job)) return "";
  const JobRun& run = job.job.runs.back();
  if (run.instances == 1) return "";
  const auto failed =
      std::count(job.job.failures.begin(), job.job.failures.end(), JobRecord::kFailed);
  return std::to_string(run.finished) + " of " + std::to_string(run.instances) + " finished" +
         (failed == 0 ? "" : ", " + std::to_string(failed) + " failed");
}

std::string following_text(const Service& job) {
  std::string text;
  for (const std::string& name : job.terms.depends_on)
    text += (text.empty() ? "runs after " : ", ") + name;
  return text;
}

void note_run_end(Service& job, const Instance& run, TaskState state, std::string why, Time now) {
  if (job.stage != Service::Stage::Rolling) return;
  const bool unrecorded = job.job.runs.empty() && !job.terms.schedule.empty();
  if (run.version < first_version_of_run(job) && !unrecorded) return;
  const bool unseen = state == TaskState::Gone || state == TaskState::Unknown;
  if (state == TaskState::Dropped || (unseen && !run.has_run())) return;
  JobRun& whole = open_run(job);
  std::vector<std::uint32_t>& all = job.job.failures;
  if (run.index >= all.size() || index_has_ended(all[run.index])) return;
  std::erase_if(job.job.lost, [&](const auto& one) { return one.second == run.index; });
  if (unseen) {
    job.job.lost[run.task.str()] = run.index;
    job.lost_run = run.task;
  }
  std::uint32_t& failures = all[run.index];
  if (state == TaskState::Finished) {
    failures = JobRecord::kFinished;
    ++whole.finished;
  } else {
    job.failure =
        all.size() == 1 ? std::move(why) : "index " + std::to_string(run.index) + ": " + why;
    ++job.failures;
    if (++failures > job.terms.retries) {
      failures = JobRecord::kFailed;
      whole.failure = job.failure;
    }
    // An index that will not be retried starts no backoff, so that it does not delay the other
    // indexes.
    if (failures != JobRecord::kFailed || all.size() == 1) job.backoff.fail(job.terms, now);
  }
  if (std::all_of(all.rbegin(), all.rend(), index_has_ended)) end_run(job, whole);
}

void note_run_preempted(Service& job, const Text& run) {
  const auto lost = job.job.lost.extract(run.str());
  if (!lost || job.lost_run.empty() || job.stage == Service::Stage::Done) return;
  std::vector<std::uint32_t>& all = job.job.failures;
  std::uint32_t& failures = all[lost.mapped()];
  failures = failures == JobRecord::kFailed ? job.terms.retries : failures - 1;
  JobRun& whole = job.job.runs.back();
  whole.ended = kTimeMax;
  if (std::find(all.begin(), all.end(), JobRecord::kFailed) == all.end()) whole.failure.clear();
  job.failure = whole.failure;
  job.backoff = {};
  --job.failures;
  job.stage = Service::Stage::Rolling;
}

void record_run(Service& job, Time wall) {
  const bool runs = job.stage == Service::Stage::Rolling && !job.removed;
  if (!runs && !has_open_run(job)) return;
  JobRun& run = open_run(job);
  if (run.began == kTimeMax) run.began = wall;
  if (runs) return;
  run.ended = std::max(wall, run.began);
  if (run.finished < run.instances && run.failure.empty()) {
    run.failure = job.removed ? "the job was removed" : "a new version replaced it";
  }
}

void miss_runs(Service& job, Time wall, const std::string& why) {
  if (next_run(job) <= wall) record_missed(job, miss_all_but_latest(job, wall, why), why);
}

void miss_earlier_runs(Service& job, Time wall, const std::string& why) {
  if (next_run(job) <= wall) job.scheduled = miss_all_but_latest(job, wall, why) - seconds(1);
}

void abandon_run(Service& job, const std::string& why, Time wall) {
  job.stage = Service::Stage::Rolling;
  record_run(job, wall);
  JobRun& run = open_run(job);
  std::vector<std::uint32_t>& all = job.job.failures;
  std::vector<bool> launched(all.size());
  for (Instance& one : job.instances) {
    if (one.index < all.size()) launched[one.index] = true;
    one.note_possible_start();
  }
  for (std::size_t index = 0; index < all.size(); ++index) {
    if (index_has_ended(all[index])) continue;
    all[index] = launched[index] ? job.terms.retries : JobRecord::kFailed;
    if (!launched[index]) run.failure = why;
  }
  if (std::all_of(all.begin(), all.end(), index_has_ended)) end_run(job, run);
}

Time advance_job(Service& job, Time now) {
  const Time next = advance_job(job, now, nullptr);
  return std::min(next, reconcile(job, {.now = now}));
}

Time advance_job(Service& job, Time now, const Service* awaited) {
  record_run(job, now);
  if (job.removed) return kTimeMax;
  if (job.scheduled > now + kClockStepMax) job.scheduled = now;
  if (const Time next = next_run(job); now < next) return next;
  if (job.stage == Service::Stage::Done || job.stage == Service::Stage::Stopped) {
    miss_all_but_latest(job, now, "no scheduler was running");
    job.aim_at(job.target);
  } else {
    miss_runs(job, now,
              awaited == nullptr ? "the previous run had not ended"
                                 : "the previous run was still waiting for " + awaited->name);
  }
  return now;
}

}  // namespace meseta::services
