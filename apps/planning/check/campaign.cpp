#include "planning/check/campaign.hpp"

#include <poll.h>

#include <algorithm>
#include <utility>

#include "engine/base/try.hpp"
#include "planning/check/history_diff.hpp"

namespace meseta::planning {

namespace {

// Among the seeds that did not fail, one in kFreshRerunPeriod runs once more in a fresh process.
constexpr std::uint64_t kFreshRerunPeriod = 100;
// The index in `slots_` of the worker that runs each trial in a fresh process.
constexpr std::size_t kFreshProcessSlot = 0;

// The target duration of a batch of seeds. It is long compared with the time for sending the
// request and the results.
constexpr Duration kBatchTime = milliseconds(20);
constexpr std::uint64_t kBatchMax = 64;

std::string difference(const Trial& first, const Trial& other, const char* where) {
  return "two runs of this seed differ: digest " + first.digest + " after " +
         std::to_string(first.events) + " events, but " + other.digest + " after " +
         std::to_string(other.events) + " events " + where;
}

}  // namespace

Result<void> Campaign::run() {
  next_seed_ = options_.first_seed;
  // There are at least two ordinary workers even if `jobs` is 1, because the second run of a seed
  // must be in a different process than the first run.
  slots_.resize(1 + std::max<std::size_t>(options_.jobs, 2));
  for (;;) {
    TRY(start_tasks());
    if (busy_ == 0) return {};
    wait();
    if (options_.progress) options_.progress(*this);
  }
}

std::uint64_t Campaign::seeds_excused_from(const std::string& goal) const {
  const auto found = excused_seeds_.find(goal);
  return found == excused_seeds_.end() ? 0 : found->second;
}

bool Campaign::has_more_seeds() const {
  if (options_.fail_fast && !(failed_.empty() && crashes_.empty())) return false;
  return next_seed_ <= options_.last_seed &&
         (!options_.lasts || since_.elapsed() < *options_.lasts);
}

Result<void> Campaign::start_tasks() {
  // Continue the seeds that have already started before starting new seeds, so that few seeds are
  // unfinished at any time.
  for (const bool new_seeds : {false, true}) {
    for (std::size_t seat = 0; seat < slots_.size() && busy_ < options_.jobs; ++seat) {
      if (slots_[seat].worker && slots_[seat].worker->busy()) continue;
      auto task = new_seeds ? next_seeds(seat) : next_waiting_task(seat);
      if (!task) continue;
      TRY(begin(seat, std::move(*task)));
    }
  }
  return {};
}

std::optional<Campaign::Task> Campaign::next_waiting_task(std::size_t seat) {
  const auto open = std::find_if(waiting_.begin(), waiting_.end(), [&](const Task& task) {
    return task.own_process == (seat == kFreshProcessSlot) && task.previous_slot != seat;
  });
  if (open == waiting_.end()) return std::nullopt;
  Task task = std::move(*open);
  waiting_.erase(open);
  return task;
}

std::optional<Campaign::Task> Campaign::next_seeds(std::size_t seat) {
  if (seat == kFreshProcessSlot || !has_more_seeds()) return std::nullopt;
  // Make the batches smaller near the end, so that the last seeds are spread over all workers.
  const std::uint64_t share = (options_.last_seed - next_seed_) / (4 * options_.jobs) + 1;
  Task task;
  task.trials.resize(std::min(batch_, share));
  for (Trial& trial : task.trials) trial.seed = next_seed_++;
  return task;
}

Result<void> Campaign::begin(std::size_t seat, Task task) {
  WorkerSlot& taken = slots_[seat];
  if (!taken.worker || taken.worker->crashed()) {
    auto worker = Worker::start();
    TRY(worker);
    taken.worker = std::move(*worker);
  }
  taken.task = std::move(task);
  taken.since = Stopwatch();
  options_.request.recorded = taken.task.round >= Round::Recorded;
  options_.request.apart = taken.task.own_process;
  std::vector<Turn> turns;
  for (const Trial& trial : taken.task.trials) {
    turns.push_back({.seed = trial.seed, .known = {}});
    // If the process crashed during the first trial, the trial has no digest and its simulated
    // duration is unknown.
    const bool known = taken.task.round == Round::Second && !trial.digest.empty();
    if (known) turns.back().known = trial.simulated;
  }
  taken.worker->ask(options_.request, turns);
  ++busy_;
  return {};
}

void Campaign::wait() {
  std::vector<pollfd> ready;
  for (const WorkerSlot& seat : slots_) {
    const bool busy = seat.worker && seat.worker->busy();
    ready.push_back({busy ? seat.worker->descriptor() : -1, POLLIN, 0});
  }
  poll(ready.data(), ready.size(), 500);
  for (std::size_t seat = 0; seat < slots_.size(); ++seat) {
    if (ready[seat].fd < 0) continue;
    if (auto trials = slots_[seat].worker->read()) finish(seat, std::move(*trials));
  }
}

void Campaign::finish(std::size_t seat, std::vector<Trial> trials) {
  --busy_;
  Task task = std::move(slots_[seat].task);
  if (trials.size() < task.trials.size())
    return run_one_by_one(std::move(task), std::move(trials.front()));
  if (trials.front().digest.empty()) explain_crash(trials.front().seed);
  switch (task.round) {
    case Round::First: {
      const Duration took = slots_[seat].since.elapsed();
      if (took < kBatchTime / 2) batch_ = std::min(2 * trials.size(), kBatchMax);
      if (took > kBatchTime) batch_ = std::max<std::uint64_t>(trials.size() / 2, 1);
      std::reverse(trials.begin(), trials.end());
      return waiting_.push_back(
          {.round = Round::Second, .trials = std::move(trials), .previous_slot = seat});
    }
    case Round::Second:
    case Round::Alone:
      for (std::size_t i = 0; i < trials.size(); ++i) {
        judge(std::move(task.trials[i]), trials[i], task.round);
      }
      return;
    case Round::Recorded:
      return waiting_.push_back({.round = Round::Compared,
                                 .trials = std::move(task.trials),
                                 .previous_slot = seat,
                                 .history = std::move(trials.front().history)});
    case Round::Compared:
      return compare(std::move(task), trials.front());
  }
}

void Campaign::run_one_by_one(Task task, Trial crash) {
  const auto [first, last] = std::minmax(task.trials.front().seed, task.trials.back().seed);
  crash.seed = first;
  crashes_.emplace(last, std::move(crash));
  for (Trial& trial : task.trials) {
    Task one{.round = task.round, .previous_slot = task.previous_slot};
    one.trials.push_back(std::move(trial));
    waiting_.push_back(std::move(one));
  }
}

// Called when `seed` has crashed a process on its own. Forgets the earlier crash of the batch that
// contained this seed, because the seed explains that crash.
void Campaign::explain_crash(std::uint64_t seed) {
  const auto crash = crashes_.lower_bound(seed);
  if (crash != crashes_.end() && crash->second.seed <= seed) crashes_.erase(crash);
}

void Campaign::judge(Trial first, const Trial& other, Round round) {
  if (first.digest != other.digest) return record_difference(std::move(first), other, round);
  const bool again = !first.failures.empty() || first.seed % kFreshRerunPeriod == 1;
  if (round == Round::Alone || !again) return conclude(std::move(first));
  Task alone{.round = Round::Alone, .own_process = true};
  alone.trials.push_back(std::move(first));
  waiting_.push_back(std::move(alone));
}

void Campaign::record_difference(Trial first, const Trial& other, Round round) {
  // An empty digest means that the process crashed in that run.
  if (first.digest.empty() || other.digest.empty()) {
    if (other.digest.empty()) {
      first.failures.insert(first.failures.begin(), other.failures.front());
      first.last_events = other.last_events;
    }
    first.failures.front() += "; another run of this seed did not fail in this way";
    return conclude(std::move(first));
  }
  const char* const where = round == Round::Alone ? "in a separate process" : "in another process";
  first.failures.insert(first.failures.begin(), difference(first, other, where));
  Task recorded{.round = Round::Recorded, .own_process = round == Round::Alone};
  recorded.trials.push_back(std::move(first));
  waiting_.push_back(std::move(recorded));
}

void Campaign::compare(Task task, const Trial& other) {
  Trial& first = task.trials.front();
  const auto diff =
      history_diff({"  one run", task.history}, {"  the other", other.history}, UINT64_MAX);
  first.failures.front() += diff && !diff->same
                                ? "\n" + diff->text
                                : "; two more runs, which were recorded, did not differ";
  conclude(std::move(first));
}

void Campaign::conclude(Trial trial) {
  if (seeds_++ == 0) idle_policies_ = trial.idle_policies;
  std::erase_if(idle_policies_, [&](const std::string& name) {
    return std::ranges::count(trial.idle_policies, name) == 0;
  });
  events_ += trial.events;
  simulated_ = simulated_ + trial.simulated;
  kinds_.insert(trial.kinds.begin(), trial.kinds.end());
  probes_.insert(trial.probes.begin(), trial.probes.end());
  // Remove duplicates, because a scenario can list the same goal twice.
  for (const std::string& goal : std::set(trial.excused_goals.begin(), trial.excused_goals.end())) {
    ++excused_seeds_[goal];
  }
  for (const Shortfall& one : trial.shortfalls) {
    Shortfalls& all =
        shortfalls_.try_emplace(one.service, Shortfalls{.seed = trial.seed}).first->second;
    all.total = all.total + one.total;
    // Seeds can finish in any order. On a tie, keep the lowest seed so that the result is
    // deterministic.
    if (std::pair(one.longest, all.seed) > std::pair(all.longest, trial.seed)) {
      all.longest = one.longest;
      all.seed = trial.seed;
    }
  }
  if (!trial.failures.empty()) failed_.emplace(trial.seed, std::move(trial));
}

}  // namespace meseta::planning
