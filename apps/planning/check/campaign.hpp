// Campaign runs the trials of `meseta check` for many seeds. Each seed runs in two processes, to
// check that the simulation is deterministic.
//
// The second trial of a seed runs in a different worker process than the first trial, and must
// produce the same digest. Every seed that failed, and one in a hundred of the other seeds, runs a
// third time in a fresh process. If that run differs, the result depends on earlier runs in the
// same process. If the digests of a seed differ, two more trials are recorded to find the first
// event that differs.
//
// A worker receives seeds in batches, because sending a message takes longer than a small trial.
// The second worker runs the batch in reverse order. If a process crashes, the seeds of its batch
// run again one by one.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planning/check/worker.hpp"

namespace meseta::planning {

class Campaign {
 public:
  struct Options {
    // The request that is used for every seed. The seed in its scenario is replaced for each trial.
    TrialRequest request;
    std::uint64_t first_seed = 1;
    std::uint64_t last_seed = 100;
    // The wall-clock time after which no new seed is started. Without a value there is no time
    // limit.
    std::optional<Duration> lasts;
    std::uint32_t jobs = 1;  // The maximum number of trials that run at the same time.
    bool fail_fast = false;  // If true, no new seed is started after the first failure.
    // An optional callback that is called several times per second to show progress.
    std::function<void(const Campaign&)> progress;
  };

  // How long one service had fewer running instances than it wanted.
  struct Shortfalls {
    Duration total;  // The sum of these periods over all seeds.
    Duration longest;
    std::uint64_t seed = 0;  // The lowest seed in which the longest period occurred.
  };

  explicit Campaign(Options options) : options_(std::move(options)) {}

  // Runs all trials and waits for them to end. Returns an error if a worker process cannot be
  // started.
  [[nodiscard]] Result<void> run();

  // Returns the number of seeds whose trials have all ended.
  [[nodiscard]] std::uint64_t seeds() const { return seeds_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  [[nodiscard]] Duration simulated() const { return simulated_; }
  // Returns the failed trials, keyed by seed. A seed whose runs produce different digests also
  // counts as failed.
  [[nodiscard]] const std::map<std::uint64_t, Trial>& failed() const { return failed_; }
  // Returns the crashes that occurred only when a process ran a batch of several seeds, and that no
  // single seed reproduces. The key is the last seed of the batch, and Trial::seed is the first
  // seed.
  [[nodiscard]] const std::map<std::uint64_t, Trial>& crashes() const { return crashes_; }
  [[nodiscard]] const std::set<FaultSpec::Kind>& kinds() const { return kinds_; }
  [[nodiscard]] const std::set<std::string>& probes() const { return probes_; }
  [[nodiscard]] const std::map<std::string, Shortfalls>& shortfalls() const { return shortfalls_; }
  // Returns the number of seeds in which `goal` was not judged because the master removed a
  // framework after a fault (see Trial::excused_goals).
  [[nodiscard]] std::uint64_t seeds_excused_from(const std::string& goal) const;
  // Returns the names of the frameworks that have a custom policy and had no task in any seed.
  [[nodiscard]] const std::vector<std::string>& idle_policies() const { return idle_policies_; }

 private:
  enum class Round : std::uint8_t { First, Second, Alone, Recorded, Compared };
  struct Task {
    Round round = Round::First;
    // The seeds to run, with their results from the first round once it has ended. In rounds after
    // the second, there is only one entry.
    std::vector<Trial> trials;
    bool own_process = false;  // True if the trial must run in a fresh process of its own.
    // The index in `slots_` of the worker that ran the previous round. That worker must not run
    // this round.
    std::size_t previous_slot = SIZE_MAX;
    std::string history;  // The event history that was recorded in Round::Recorded.
  };
  struct WorkerSlot {
    std::unique_ptr<Worker> worker;
    Task task;
    Stopwatch since;
  };

  [[nodiscard]] Result<void> start_tasks();
  [[nodiscard]] Result<void> begin(std::size_t seat, Task task);
  [[nodiscard]] std::optional<Task> next_waiting_task(std::size_t seat);
  [[nodiscard]] std::optional<Task> next_seeds(std::size_t seat);
  [[nodiscard]] bool has_more_seeds() const;
  void wait();
  void finish(std::size_t seat, std::vector<Trial> trials);
  void run_one_by_one(Task task, Trial crash);
  void judge(Trial first, const Trial& other, Round round);
  void record_difference(Trial first, const Trial& other, Round round);
  void compare(Task task, const Trial& other);
  void conclude(Trial trial);
  void explain_crash(std::uint64_t seed);

  Options options_;
  Stopwatch since_;
  // The slots for worker processes. The worker in the first slot runs each trial in a fresh
  // process.
  std::vector<WorkerSlot> slots_;
  // The tasks of the second and later rounds that are waiting for a worker.
  std::deque<Task> waiting_;
  std::uint64_t next_seed_ = 0;
  std::uint64_t batch_ = 1;  // The number of seeds to put into the next batch.
  std::uint32_t busy_ = 0;

  std::uint64_t seeds_ = 0;
  std::uint64_t events_ = 0;
  Duration simulated_;
  std::map<std::uint64_t, Trial> failed_;
  std::map<std::uint64_t, Trial> crashes_;
  std::set<FaultSpec::Kind> kinds_;
  std::set<std::string> probes_;
  std::map<std::string, Shortfalls> shortfalls_;
  // For each goal, the number of seeds in which the goal was not judged.
  std::map<std::string, std::uint64_t> excused_seeds_;
  std::vector<std::string> idle_policies_;
};

}  // namespace meseta::planning
